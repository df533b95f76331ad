package selaras.store.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import selaras.store.StoreWarning;
import selaras.store.StoreWarning.Setting;

/** Compares what one master says about itself with what Selaras needs of it. Used once. */
final class ServerCheck {
  private static final int NEARLY_FULL_PERCENT = 90;

  private final String server;
  private final ServerInfo info;
  private final RedisSettings settings;
  private final List<StoreWarning> warnings = new ArrayList<>();

  ServerCheck(String server, ServerInfo info, RedisSettings settings) {
    this.server = server;
    this.info = info;
    this.settings = settings;
  }

  /**
   * Returns at most one warning for each setting.
   *
   * @param confirmingReplicas asks how many replicas confirm changes, if {@code INFO} does not say
   */
  List<StoreWarning> warnings(LongSupplier confirmingReplicas) {
    checkEviction();
    checkMemory();
    checkPersistence();
    checkTemplates();
    // the health check reports a master that was demoted, and the nodes watch their own replicas
    if (!info.is("role", "slave") && !(settings.form() instanceof RedisMode.Raft)) {
      checkReplicas(confirmingReplicas);
    }
    checkCompleteness();
    return warnings;
  }

  private void checkEviction() {
    String policy = info.text("maxmemory_policy").orElse("");
    long evicted = info.number("evicted_keys");
    if (policy.isEmpty() ? evicted > 0 : !policy.equals("noeviction")) {
      warn(
          Setting.EVICTION,
          "maxmemory-policy is %s, so a full Redis deletes keys (%d so far). Stale fencing tokens"
              + " are then accepted, repeated requests take effect twice, and data can be lost."
              + " Set maxmemory-policy to noeviction.",
          policy.isEmpty() ? "not noeviction" : policy,
          evicted);
    }
  }

  private void checkMemory() {
    long used = info.usedMemory();
    long limit = info.number("maxmemory");
    long machine = info.number("total_system_memory");
    if (limit > 0 && used >= limit / 100.0 * NEARLY_FULL_PERCENT) {
      warn(
          Setting.MEMORY,
          "Redis uses %d MB, and maxmemory is %d MB. A full Redis has no room for new messages and"
              + " values. See what uses it with selaras status, or raise maxmemory.",
          used >> 20,
          limit >> 20);
    } else if (used > 0 && info.text("maxmemory").isEmpty()) {
      warn(
          Setting.MEMORY,
          "Redis does not report its maxmemory, so there are no memory quotas, and one queue can"
              + " fill it. Set redis.maxmemory.mb to the memory limit of one master.");
    } else if (machine > 0 && (limit == 0 || limit >= machine) && used > machine / 2) {
      warn(
          Setting.MEMORY,
          "Redis uses %d of the %d MB of its machine, and maxmemory does not stop it, so the system"
              + " may kill it. Set maxmemory well below the memory of the machine.",
          used >> 20,
          machine >> 20);
    }
  }

  private void checkPersistence() {
    // a former master that the nodes have made a replica has no such file during its full copy
    if (info.is("aof_enabled", "0") && !(settings.form() instanceof RedisMode.Raft)) {
      warn(
          Setting.PERSISTENCE,
          "appendonly is no, so a restart of Redis loses all messages and fencing tokens since its"
              + " last snapshot. Set appendonly to yes.");
    }
    Stream.of("aof_last_write_status", "aof_last_bgrewrite_status", "rdb_last_bgsave_status")
        .filter(status -> info.is(status, "err"))
        .findFirst()
        .ifPresent(status ->
            warn(
                Setting.DISK,
                "Redis could not write to its dir (%s is err), and may refuse all changes."
                    + " Its log has the cause, which is often a full disk.",
                status));
  }

  private void checkTemplates() {
    if (info.number("hash_templates") > 0) {
      warn(
          Setting.HASH_TEMPLATES,
          "Some hashes have templates, which a backup cannot read. Set hash-min-template-entries and"
              + " hash-rdb-load-min-template-entries to 0. That does not convert such hashes back.");
    }
  }

  private void checkReplicas(LongSupplier confirmingReplicas) {
    int needed = settings.waitReplicas();
    OptionalLong listed = info.replicas();
    long replicas = listed.orElseGet(() -> needed == 0 ? 0 : confirmingReplicas.getAsLong());
    if (replicas < needed) {
      stop(
          Setting.WAIT_REPLICAS,
          "redis.wait_replicas is %d, but the number of working replicas is %d, so queues and the"
              + " cache answer 503. Start the missing replicas, or lower redis.wait_replicas.",
          needed,
          replicas);
    } else if (listed.isPresent() && replicas == needed && needed > 0) {
      warn(
          Setting.WAIT_REPLICAS,
          "redis.wait_replicas is %d, and so is the number of working replicas. If one more server"
              + " fails, queues and the cache answer 503. Start another replica.",
          needed);
    } else if (listed.isPresent()
        && replicas == 0
        && !(settings.form() instanceof RedisMode.Standalone)) {
      warn(
          Setting.REPLICAS,
          "No working server is a replica of this master (replicaof), so none can take over if it"
              + " fails. Start a replica.");
    }
    if (info.is("min_slaves_good_slaves", "0")) {
      stop(
          Setting.MIN_REPLICAS,
          "min-replicas-to-write is set, but no replica works, so Redis refuses all changes. Start"
              + " the missing replicas.");
    }
  }

  private void checkCompleteness() {
    List<String> unknown = new ArrayList<>();
    if (info.text("maxmemory_policy").isEmpty()) {
      unknown.add("maxmemory-policy is noeviction");
    }
    if (info.text("aof_enabled").isEmpty()) {
      unknown.add("appendonly is yes");
    }
    if (!unknown.isEmpty()) {
      warn(
          Setting.INFO,
          "%s, so this node cannot see whether %s. %s",
          info.equals(ServerInfo.REFUSED) ? "Redis refuses INFO" : "INFO leaves out some settings",
          String.join(" and ", unknown),
          info.equals(ServerInfo.REFUSED)
              ? "Give its user the permission +info, or check this yourself."
              : "Check this yourself.");
    }
  }

  private void warn(Setting setting, String format, Object... values) {
    warnings.add(new StoreWarning(setting, server, format.formatted(values), false));
  }

  private void stop(Setting setting, String format, Object... values) {
    warnings.add(new StoreWarning(setting, server, format.formatted(values), true));
  }
}
