package selaras.client.http;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The paths whose calls have slots of their own, or go over a link if it offers them. */
public enum Route {
  LOCK("/lock", CallKind.LOCK),
  LOCKS("/locks", CallKind.LOCK),
  SEMAPHORE("/semaphore/{}", CallKind.LOCK),
  LOCK_STATE("/lock/{}", CallKind.OTHER),
  RENEW_LOCK("/lock/renew", CallKind.URGENT),
  RENEW_LOCKS("/locks/renew", CallKind.URGENT),
  UNLOCK("/unlock", CallKind.RELEASE),
  CACHE_PUT("/cache", CallKind.CACHE),
  CACHE_KEY("/cache/{}", CallKind.CACHE),
  CACHE_KEYS("/cache/get", CallKind.CACHE),
  OPEN_WATCH("/cache-watch", CallKind.CACHE),
  WATCH("/cache-watch/{}", CallKind.CACHE),
  PRODUCE("/queue/produce/{}", CallKind.SEND),
  CONSUME("/queue/consume/{}", CallKind.OTHER),
  RECEIVE("/receive", CallKind.WAIT),
  TRANSACTION("/transactions/{}", CallKind.OTHER),
  COMMIT("/transactions/{}/commit", CallKind.OTHER),
  PUBLISH("/topic/publish/{}", CallKind.SEND),
  ACK("/queue/ack/{}", CallKind.RELEASE),
  NACK("/queue/nack/{}", CallKind.RELEASE),
  HOLD("/queue/hold/{}", CallKind.OTHER),
  ROLE("/role", CallKind.OTHER),
  TEMPORARIES("/temporaries", CallKind.OTHER),
  EXTEND("/queue/extend/{}", CallKind.URGENT),
  HEARTBEAT("/queue/heartbeat/{}", CallKind.URGENT),
  JOB("/job/{}/{}", CallKind.OTHER),
  RENEW_TEMPORARIES("/temporaries/renew", CallKind.URGENT),
  DELETE_TEMPORARIES("/temporaries/delete", CallKind.RELEASE),
  OTHER("", CallKind.OTHER);

  private static final Map<String, Route> BY_TEMPLATE =
      Stream.of(values()).collect(Collectors.toMap(route -> route.template, route -> route));

  final String template;
  final CallKind kind;

  Route(String template, CallKind kind) {
    this.template = template;
    this.kind = kind;
  }

  static Route withTemplate(String template) {
    return BY_TEMPLATE.getOrDefault(template, OTHER);
  }

  /** Returns the path with these names. */
  public Target of(String... names) {
    return Target.of(template, names);
  }
}
