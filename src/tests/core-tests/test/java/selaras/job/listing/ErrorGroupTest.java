package selaras.job.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorGroupTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          true  | order 17 not found                  | order 4711 not found
          true  | no user 3f2b8c1e-aaaa-bbbb-c9d0     | no user abcdefab-1234-abcd-ffff
          true  | can't open 'a b'                    | can't open 'c'
          true  | ann@example.org has bounced         | ben@example.com has bounced
          true  | GET https://a.example/x?y=z failed  | GET https://a.example/w failed
          true  | $1 is missing in /data/a.csv        | $2 is missing in /data/b.csv
          true  | order 404 not found                 | order 429 not found
          true  | KeyError: 404                       | KeyError: 429
          true  | no response after 400 ms            | no response after 500 ms
          true  | no server at http://a.example:443   | no server at http://a.example:444
          false | java.io.IOException: closed         | java.sql.SQLException: closed
          false | HTTP 404 for order 1                | HTTP 503 for order 1
          false | can't read, won't retry             | can't write, won't retry
          """)
  void errors_shareAGroup_ifOnlyTheirValuesDiffer(boolean isShared, String one, String other) {
    assertThat(ErrorGroup.keyOf(one).equals(ErrorGroup.keyOf(other))).isEqualTo(isShared);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AxiosError: Request failed with status code NNN",
        "HTTP Error NNN: ",
        "Client error 'NNN ' for url 'https://a.example/ID'",
        "Server returned HTTP response code: NNN for URL: https://a.example/ID",
        "NNN Client Error:  for url: https://a.example/ID",
        "NNN, message='', url='https://a.example/ID'",
        "ResponseError('too many NNN error responses')",
        "Response code NNN ()",
        "Unexpected code Response{protocol=h2, code=NNN, message=, url=https://a.example/ID}",
        "HttpClientErrorException: NNN : \"order ID\"",
        "NNN  on POST request for \"https://a.example/ID\"",
        "[NNN] during [GET] to [https://a.example/ID]",
        "An error occurred (NNN) when calling the HeadObject operation",
        "<HttpError NNN when requesting https://a.example/ID>",
        "ApiException: (NNN)",
        "Error code: NNN - {'id': ID}",
        "curl: (22) The requested URL returned error: NNN",
        "order ID: HTTP/1.1 NNN",
        "order ID: {\"statusCode\":NNN}",
        "order ID: status_code=NNN",
        "order ID: <Response [NNN]>",
        "order ID: the server responded with a status of NNN.",
        "Response status code does not indicate success: NNN"
      })
  void statuses_stayApart(String wording) {
    String key = ErrorGroup.keyOf(wording.replace("NNN", "429").replace("ID", "401"));
    String other = wording.replace("ID", "502");

    assertThat(ErrorGroup.keyOf(other.replace("NNN", "429"))).isEqualTo(key);
    assertThat(ErrorGroup.contains(key, other.replace("NNN", "400"))).isFalse();
    String withoutStatus = ErrorGroup.keyOf(other.replace("NNN", "0"));
    assertThat(ErrorGroup.contains(withoutStatus, other.replace("NNN", "400"))).isFalse();
  }

  @Test
  void keysOfRelease08_selectTheSameErrors() {
    assertThat(ErrorGroup.keyOf("order 17 not found")).isEqualTo("965703b69209e657");
    assertThat(ErrorGroup.keyOf("HTTP 404")).isEqualTo("4fc9813c03465dd1");
    assertThat(List.of("Response code 400", "Response code 429", "Response code 0"))
        .allMatch(error -> ErrorGroup.contains("6733c50c8dfd0ea3", error));
  }
}
