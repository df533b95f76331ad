package selaras.web.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import selaras.access.Caller;
import selaras.access.Role;
import selaras.web.ResourceMethods;

/** Checks the names in requests for the real operations. A row has ' for each quotation mark. */
final class KnownMembersTest {
  private static final Map<String, Operation> OPERATIONS =
      ResourceMethods.all().stream()
          .map(method -> Operation.of(method).orElseThrow())
          .collect(Collectors.toMap(Operation::name, Function.identity()));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          POST /lock | | {'ttl':1} | ttl: is unknown; write ttl_ms
          POST /lock | | {'ttlMs':1} | ttlMs: is unknown; write ttl_ms
          POST /lock | | {'TTL-MS':1} | TTL-MS: is unknown; write ttl_ms
          POST /lock | | {'wait_seconds':1} | wait_seconds: is unknown; write wait_ms
          POST /lock | wait_ms=1 | {} | wait_ms: is not read here; write wait_ms in the body
          POST /lock | request_id=1 | {} | request_id: is not read here; write request_id in the body
          POST /locks | | {'resources':[{},{'lockType':1}]} | resources[1].lockType: is unknown; write lock_type
          POST /locks | | {'lock_type':1} | lock_type: is not read here; write lock_type in resources
          POST /locks/renew | | {'ttl_ms':1} | ttl_ms: is not read here; write ttl_ms in locks
          POST /cache | | {'ifVersion':1} | ifVersion: is unknown; write if_version
          POST /cache | | {'fence':{'fencingToken':1}} | fence.fencingToken: is unknown; write fencing_token
          POST /cache | | {'fencing_token':1} | fencing_token: is not read here; write fencing_token in fence
          GET /cache/{key} | Consistency=strict | | Consistency: is unknown; write consistency
          GET /cache/{key} | fencing_token=1 | | fencing_token: is unknown; write fence.fencing_token
          DELETE /cache/{key} | | {'fence':{}} | fence: is not read here; write fence.resource_id in the query
          GET /queue/consume/{queue} | visibility=1 | | visibility: is unknown; write visibility_ms
          POST /queue/produce/{queue} | | {'messages':[{'delay':1}]} | messages[0].delay: is unknown; write delay_ms
          POST /queue/produce/{queue} | | {'messages':[{'fence':{}}]} | messages[0].fence: is not read here; write fence in the body
          PUT /transactions/{transaction_id} | | {'messages':[{'dedupId':1}]} | messages[0].dedupId: is unknown; write dedup_id
          POST /queue/redrive/{queue} | | {'messageId':1} | messageId: is unknown; write message_id
          POST /queue/redrive/{queue} | | {'id':null} | id: is unknown; this call takes message_id
          POST /queue/purge/{queue} | | {'dead':true} | dead: is unknown; this call takes what
          POST /queue/purge/{queue} | what=dead | {} | what: is not read here; write what in the body
          PUT /queue/{queue} | | {'message_max':1} | message_max: is unknown; write message_max_bytes
          DELETE /queue/{queue} | if_empty | | if_empty: is unknown; this call takes request_id in the query
          DELETE /lock/{resource_id} | | {'holder_id':1} | holder_id: is unknown
          DELETE /lock/{resource_id} | | holder_id=1 | body: malformed JSON
          GET /cluster/members | x=1 | | x: is unknown; this call takes none
          """)
  void request_withAMistake_isRefused(String operation, String query, String body, String detail) {
    assertThatThrownBy(() -> send(operation, query, body))
        .isInstanceOf(Problem.class)
        .hasMessageStartingWith(detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          POST /lock | _=17 | {'comment':1,'settle':1,'ttl':null}
          POST /lock | request_id=1 | {'request_id':1}
          POST /cache | | {'value':{'ttl':1},'fence':{'lock_id':1,'expires_in_ms':1}}
          POST /queue/produce/{queue} | | {'messages':[{'message':{'Key':1},'note':1},7]}
          PUT /transactions/{transaction_id} | | {'receipts':[{'receipt':1,'message':1}]}
          POST /session/{session_id}/heartbeat | | {'request_id':1}
          POST /session/{session_id}/heartbeat | | ping
          PUT /cluster/members/{node_id} | | {'host':1,'request_id':1}
          DELETE /queue/{queue} | &request_id=1& | {}
          """)
  void request_withNamesThatDoNoHarm_isAccepted(String operation, String query, String body) {
    assertThatCode(() -> send(operation, query, body)).doesNotThrowAnyException();
  }

  @Test
  void everyCallOfAnOperator_refusesAnyUnknownName() {
    OPERATIONS.values().stream()
        .filter(operation -> operation.role() == Role.OPERATOR)
        .map(Operation::name)
        .forEach(name -> {
          assertThatThrownBy(() -> send(name, "odd=1", "{}")).hasMessageStartingWith("odd:");
          assertThatThrownBy(() -> send(name, null, "{'odd':1}")).hasMessageStartingWith("odd:");
        });
  }

  private static void send(String name, String query, String body) {
    Operation operation = OPERATIONS.get(name);
    FakeRequest request =
        new FakeRequest(operation.method(), operation.path()).with("getQueryString", query);
    if (body != null) {
      request.json(body.replace('\'', '"').getBytes(UTF_8));
    }
    Call call = request.call();
    call.authenticatedAs(Caller.ANYBODY);
    call.begin(operation);
    if (operation.members().orElseThrow().hasBody()) {
      call.body();
    }
  }
}
