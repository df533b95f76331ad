package selaras.web.http;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.NotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import selaras.access.Caller;
import selaras.access.Owner;
import selaras.access.Role;
import selaras.access.rules.NameKind;
import selaras.access.rules.Right;
import selaras.temporary.QueueFeed;
import selaras.temporary.TemporaryName;
import selaras.temporary.TemporaryRefusedException;
import selaras.web.http.UnderOverload.Priority;

/**
 * One request to the API, and what is known about it: its caller, once the access checks have
 * passed, and its operation, once it is routed. The fast path and JAX-RS give the same object to a
 * resource method.
 *
 * <p>Only the thread of the request changes a call or reads its body, except that the caller of a
 * call that waits is {@linkplain #checkAgain checked again} by another.
 */
public final class Call {
  /** The attribute of a request under which JAX-RS finds its call. */
  public static final String ATTRIBUTE = "selaras.call";

  final long beganNanos = System.nanoTime();
  final String method;
  final String contextPath;

  /** The operation; null as long as none matches the request. */
  Operation operation;

  /** Who makes a change that only an operator may make; null for all other calls. */
  String operator;

  /** What the event of that change has after the path. */
  String change = "";

  boolean isDryRun;

  /** Whether the caller has asked to wait. */
  volatile boolean waits;

  /** Whether the response is an event stream. */
  volatile boolean streams;

  /** Gives back the heap that was reserved for a large body. */
  Runnable releaseHeap = () -> {};

  boolean isOversized;

  /** By how much the body may exceed its usual limit. */
  int extraBodyBytes;

  volatile Runnable endSend = () -> {};

  private final HttpServletRequest request;
  private final BodyReader bodies;
  private final ClientConnection connection;
  private String path;
  private String query;
  private Query parameters;
  private Priority priority = Priority.ORDINARY;
  private volatile Caller caller;
  private Attachments attachments;
  private Function<String, QueueFeed> feeds = queue -> QueueFeed.NONE;

  /** The names that the method has asked for, for a later check. */
  private final List<Need> needs = new ArrayList<>(0);

  /** Is told of each wait; null if the rights of the caller cannot change. */
  private Consumer<CompletableFuture<?>> onWait;

  /** Why a wait was ended, if that was for the rights of the caller. */
  private volatile Problem refusal;

  private record Need(Right right, NameKind kind, String name) {}

  public Call(HttpServletRequest request, ClientConnection connection, BodyReader bodies) {
    this.request = request;
    this.bodies = bodies;
    this.connection = connection;
    this.method = request.getMethod();
    this.contextPath = request.getContextPath();
    this.path = request.getRequestURI().substring(contextPath.length());
    this.query = request.getQueryString();
  }

  /** Returns the request of the server, which may serve another call after this one. */
  public HttpServletRequest request() {
    return request;
  }

  public Priority priority() {
    return priority;
  }

  /** To be called before the access checks, which need it before the call is routed. */
  public void prioritize(Priority ofRoute) {
    priority = ofRoute;
  }

  /** Returns the path without the context path of the application. It is not decoded. */
  public String path() {
    return path;
  }

  /**
   * Replaces the path and the query: by those of JAX-RS, which escapes illegal characters, or by
   * the path of the queue that a call of Amazon SQS names.
   */
  public void readAs(String escapedPath, String escapedQuery) {
    path = escapedPath;
    query = escapedQuery;
    parameters = null;
  }

  /**
   * Throws a 400 if a percent sign in the path or the query begins no escape. Whether the caller
   * meant the sign itself cannot be known: {@code 50%off} would work, but not {@code 50%beer}.
   */
  public void checkEscapes() {
    PercentEncoding.check("path", path);
    if (query != null) {
      PercentEncoding.check("query", query);
    }
  }

  public void authenticatedAs(Caller known) {
    caller = known;
  }

  /** Sets how the permission checks find out what feeds a temporary queue. */
  public void findFeedsBy(Function<String, QueueFeed> lookup) {
    feeds = lookup;
  }

  public boolean isStream() {
    return streams;
  }

  /** Sets who is told when this call begins to wait, and may then check it again. */
  public void onWait(Consumer<CompletableFuture<?>> watch) {
    onWait = watch;
  }

  /** Returns the name of the caller, which is empty if the caller is anonymous or unknown. */
  public String principal() {
    return caller == null ? "" : caller.owner().principal();
  }

  /** Returns the caller, or throws a 401 if the request was not authenticated. */
  public Caller caller() {
    if (caller == null) {
      throw Problem.missingToken();
    }
    return caller;
  }

  public Owner owner() {
    return caller().owner();
  }

  /** Keeps a call that changes nothing out of the events of the cluster. */
  public void noteDryRun() {
    isDryRun = true;
  }

  /** Says in the events of the cluster what an operator has changed, where the path does not. */
  public void noteChange(String detail) {
    change = " (" + detail + ")";
  }

  /**
   * Sets the operation that the request asks for, and checks that the caller has its role or right.
   * If the operation has no body, also checks the {@link KnownMembers}; otherwise {@link #body}
   * does.
   */
  public void begin(Operation asked) {
    operation = asked;
    if (asked.role() == Role.OPERATOR && !asked.method().equals("GET") && caller != null) {
      String name = principal().isEmpty() ? "somebody" : principal();
      operator = name + " at " + request.getRemoteAddr();
    }
    checkOperation();
    KnownMembers known = asked.members().orElse(null);
    if (known != null && !known.hasBody()) {
      known.check(needlessBody(known), parameterNames());
    }
  }

  private void checkOperation() {
    if (caller().isLimited()) {
      operation.rights().accept(this);
    } else {
      require(operation.role());
    }
  }

  /**
   * Takes the caller that the token now stands for, and throws if that could not make this call.
   */
  public void checkAgain(Caller present) {
    if (!present.owner().equals(owner())) {
      throw Problem.invalidToken();
    }
    caller = present;
    checkOperation();
    needs.forEach(it -> rights().require(it.right, it.kind, it.name));
  }

  /** Cancels a wait of this call, whose caller then gets the problem. */
  public void refuse(CompletableFuture<?> wait, Problem why) {
    refusal = why;
    wait.cancel(false);
  }

  /** Returns the members of a body that was sent to an operation which reads none. */
  private JsonObject needlessBody(KnownMembers known) {
    if (request.getContentLengthLong() <= 0 && request.getHeader("Transfer-Encoding") == null) {
      return JsonValue.EMPTY_JSON_OBJECT;
    }
    String text = bodies.read(this);
    boolean isChecked = known.refusesAll() ? !text.isBlank() : text.stripLeading().startsWith("{");
    return isChecked ? Body.parse(text, this).json : JsonValue.EMPTY_JSON_OBJECT;
  }

  private Set<String> parameterNames() {
    return query == null ? Set.of() : query().names();
  }

  /** Throws a 401 or 403 if the caller does not have the role. */
  public void require(Role role) {
    if (!caller().role().includes(role)) {
      throw caller.isLimited()
          ? Problem.forbidden(
                  principal() + " is limited to names, and this needs the role " + role.word())
              .with("principal", principal())
              .with("role", role.word())
          : Problem.missingRole(role);
    }
  }

  /**
   * Returns the name, or throws a 403 if the caller is limited and lacks the right for it. If the
   * call goes on to wait, it ends when the caller loses that right.
   */
  public String require(Right right, NameKind kind, String name) {
    needs.add(new Need(right, kind, name));
    return rights().require(right, kind, name);
  }

  /** Returns what the caller may do now. That can change while a call waits. */
  public NameChecks rights() {
    return new NameChecks(caller(), feeds);
  }

  /**
   * Returns the id of a lock or session, or the token of a receipt. Throws a 403 if it was issued
   * to another principal and the caller is no operator.
   */
  public String own(String member, String id) {
    if (!caller().mayUse(id)) {
      throw Problem.of(403, "not yours", member + ": belongs to another principal, or to nobody")
          .with("member", member);
    }
    return id;
  }

  /**
   * Returns the name of a queue or topic. Throws a 403 if it is a temporary of another principal
   * and the caller is no operator.
   */
  public String unlessForeign(String name) {
    if (TemporaryName.isForeign(name, owner()) && caller.role() != Role.OPERATOR) {
      throw TemporaryRefusedException.foreign(name);
    }
    return name;
  }

  /**
   * Returns the decoded variable in the path of the operation. Unlike a path parameter of JAX-RS,
   * it keeps slashes, semicolons and the text after a semicolon.
   */
  public String name() {
    return nameBefore(operation.path().substring(operation.path().indexOf('}') + 1));
  }

  /** Returns the first variable of a path that ends with this text. */
  public String nameBefore(String end) {
    String pattern = operation.path();
    String start = pattern.substring(0, pattern.indexOf('{'));
    int at = path.indexOf(start);
    if (at < 0 || !path.endsWith(end)) {
      // JAX-RS also matches paths with matrix parameters or a slash at the end
      throw new NotFoundException();
    }
    String member = pattern.substring(start.length() + 1, pattern.indexOf('}'));
    String escaped = path.substring(at + start.length(), path.length() - end.length());
    return Members.checkName(member, PercentEncoding.decode(member, escaped), limits());
  }

  /** Returns a decoded variable of a path with several, each of which is one segment. */
  public String segment(String member) {
    return segment(member, any -> 0);
  }

  /** Does the same for a name that the server may have made longer than the limit. */
  public String segment(String member, ToIntFunction<String> extraChars) {
    List<String> pattern = List.of(operation.path().split("/"));
    String[] segments = path.split("/", -1);
    if (segments.length != pattern.size()) {
      throw new NotFoundException();
    }
    String escaped = segments[pattern.indexOf("{" + member + "}")];
    String name = PercentEncoding.decode(member, escaped);
    return Members.checkName(member, name, limits().nameChars() + extraChars.applyAsInt(name));
  }

  public Query query() {
    if (parameters == null) {
      parameters = Query.parse(query, this);
    }
    return parameters;
  }

  /** Reads the body, which has to be a JSON object. May be called only once. */
  public Body body() {
    Body body = Body.parse(bodies.readJson(this), this);
    if (operation != null) {
      operation.members().ifPresent(known -> known.check(body.json, parameterNames()));
    }
    return body;
  }

  /** Reads a note that the client has sent within this call, which has to be a JSON object. */
  public Body note(String json) {
    return Body.parse(json, this);
  }

  /** Reads the body as text in any format. May be called only once. */
  public String text() {
    return bodies.read(this);
  }

  /**
   * Returns whether the body is over the usual limit, as only that of a transaction or a large
   * message may be.
   */
  public boolean isOversized() {
    return isOversized;
  }

  /** Releases the heap that the body takes. The body must not be used after this. */
  public void releaseBody() {
    releaseHeap.run();
  }

  /** Stops counting the call as a send in progress, if it is one. May be called more than once. */
  public void endSend() {
    endSend.run();
  }

  /**
   * Marks the call as one that asked to wait, and cancels the wait if the client hangs up or loses
   * its rights.
   */
  public <T> CompletableFuture<T> waitFor(CompletableFuture<T> outcome) {
    waits = true;
    connection.cancelOnHangup(outcome);
    return whileAllowed(outcome);
  }

  /** Cancels a wait if the caller loses its rights. The returned future then fails with the 403. */
  public <T> CompletableFuture<T> whileAllowed(CompletableFuture<T> outcome) {
    if (onWait == null) {
      return outcome;
    }
    onWait.accept(outcome);
    return outcome.exceptionallyCompose(
        failure -> CompletableFuture.failedFuture(refusal == null ? failure : refusal));
  }

  /** Notes that the call has come over the link. */
  public void attach(Attachments its) {
    attachments = its;
  }

  /** Makes the call carry its messages in its JSON, as it does over HTTP. */
  public void detach() {
    attachments = null;
  }

  /** Returns the attachments, if the call has come over the link. */
  public Optional<Attachments> attachments() {
    return Optional.ofNullable(attachments);
  }

  public ClientConnection connection() {
    return connection;
  }

  /** Returns by how many bytes the body may exceed its usual limit; see {@link LargeMessages}. */
  public int extraBodyBytes() {
    return extraBodyBytes;
  }

  RequestLimits limits() {
    return bodies.limits;
  }
}
