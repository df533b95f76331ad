package selaras.web.definitions;

import com.google.gson.JsonObject;
import java.util.Map;
import selaras.web.http.Problem;

/**
 * A definition as a text has it.
 *
 * @param members the body of the call that makes it
 * @param lines the line of each member
 */
record WrittenDefinition(
    DefinitionName name, JsonObject members, int line, Map<String, Integer> lines) {
  /** Returns the refusal of a call about this definition, with the line of its cause in front. */
  Problem located(Problem refusal) {
    String member = refusal.getMessage().split("[:.\\[]", 2)[0];
    int at = lines.getOrDefault(member, line);
    return Problem.of(
            refusal.status(),
            refusal.title(),
            "line " + at + ": " + name + ": " + refusal.getMessage())
        .with("line", at);
  }
}
