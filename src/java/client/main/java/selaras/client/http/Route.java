package selaras.client.http;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import selaras.client.http.wire.Lane;

/** The paths whose calls have slots of their own, or can go over a link. */
public enum Route {
  LOCK("/lock", CallKind.LOCK, Lane.LOCKS),
  LOCKS("/locks", CallKind.LOCK, Lane.NONE),
  SEMAPHORE("/semaphore/{}", CallKind.LOCK, Lane.NONE),
  LOCK_STATE("/lock/{}", CallKind.OTHER, Lane.LOCKS),
  RENEW_LOCK("/lock/renew", CallKind.URGENT, Lane.LOCKS),
  RENEW_LOCKS("/locks/renew", CallKind.URGENT, Lane.NONE),
  UNLOCK("/unlock", CallKind.RELEASE, Lane.LOCKS),
  CACHE_PUT("/cache", CallKind.CACHE, Lane.CACHE),
  CACHE_KEY("/cache/{}", CallKind.CACHE, Lane.CACHE),
  CACHE_KEYS("/cache/get", CallKind.CACHE, Lane.CACHE),
  OPEN_WATCH("/cache-watch", CallKind.CACHE, Lane.NONE),
  WATCH("/cache-watch/{}", CallKind.CACHE, Lane.CACHE),
  PRODUCE("/queue/produce/{}", CallKind.SEND, Lane.MESSAGES),
  CONSUME("/queue/consume/{}", CallKind.OTHER, Lane.MESSAGES),
  RECEIVE("/receive", CallKind.WAIT, Lane.NONE),
  TRANSACTION("/transactions/{}", CallKind.OTHER, Lane.MESSAGES),
  PUBLISH("/topic/publish/{}", CallKind.SEND, Lane.TOPICS),
  ACK("/queue/ack/{}", CallKind.RELEASE, Lane.RECEIPTS),
  NACK("/queue/nack/{}", CallKind.RELEASE, Lane.RECEIPTS),
  HOLD("/queue/hold/{}", CallKind.OTHER, Lane.NONE),
  EXTEND("/queue/extend/{}", CallKind.URGENT, Lane.RECEIPTS),
  HEARTBEAT("/queue/heartbeat/{}", CallKind.URGENT, Lane.RECEIPTS),
  JOB("/job/{}/{}", CallKind.OTHER, Lane.MESSAGES),
  RENEW_TEMPORARIES("/temporaries/renew", CallKind.URGENT, Lane.NONE),
  DELETE_TEMPORARIES("/temporaries/delete", CallKind.RELEASE, Lane.NONE),
  OTHER("", CallKind.OTHER, Lane.NONE);

  private static final Map<String, Route> BY_TEMPLATE =
      Stream.of(values()).collect(Collectors.toMap(route -> route.template, route -> route));

  final String template;
  final CallKind kind;
  final Lane lane;

  Route(String template, CallKind kind, Lane lane) {
    this.template = template;
    this.kind = kind;
    this.lane = lane;
  }

  static Route withTemplate(String template) {
    return BY_TEMPLATE.getOrDefault(template, OTHER);
  }

  /** Returns the path with these names. */
  public Target of(String... names) {
    return Target.of(template, names);
  }
}
