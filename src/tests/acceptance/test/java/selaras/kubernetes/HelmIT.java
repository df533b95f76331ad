package selaras.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import selaras.ManualPage;
import selaras.compatibility.ReleaseBuild;
import selaras.launcher.NodeImage;
import selaras.testing.Pause;

/** Runs the manual's commands for Kubernetes with real Helm, real pods and the real image. */
@Tag("release")
@Tag("own-nodes")
final class HelmIT {
  private static final ManualPage GUIDE = ManualPage.of("docs/operating/kubernetes.md");
  private static final String INSTALL = ManualPage.of("docs/start/install.md").code("helm install");
  private static final String UPGRADE =
      "helm upgrade selaras docker/helm/selaras -f my-values.yaml ";
  private static final Path FUNCTIONS =
      Path.of("src/tests/acceptance/test/resources/selaras/kubernetes/functions.sh");

  /** Long enough for several polls of the updater. */
  private static final Duration OBSERVED = Duration.ofSeconds(15);

  private static KubernetesCluster cluster;
  private static String image;
  private static String lastImage;
  private static Path lastRelease;

  @BeforeAll
  static void start() throws Exception {
    KubernetesCluster.assumeAvailable();
    Path release = Path.of("target/release/selaras-" + System.getProperty("selaras.version"));
    image = NodeImage.build();
    lastRelease = ReleaseBuild.LAST.assemble();
    lastImage = NodeImage.buildRelease(lastRelease);
    KubernetesCluster.provideImages(image, lastImage);
    cluster = new KubernetesCluster();
    cluster.define("image=" + image);
    cluster.define(Files.readString(FUNCTIONS));
    cluster.define("PATH='%s/bin':$PATH".formatted(release.toAbsolutePath()));
    cluster.define(GUIDE.code("rolled_out()"));
    cluster.define(GUIDE.code("in_pod()").lines().findFirst().orElseThrow());
    cluster.run("write_tokens\n" + GUIDE.code("secret generic selaras-operator"));
  }

  @AfterEach
  void uninstall() throws Exception {
    cluster.run("kubectl get pods; rm -f loading; kubectl uncordon machine; uninstall");
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.stop();
    }
  }

  @Test
  void manifest_runsWithoutPrivileges_andSurvivesALostVolume() throws Exception {
    applyManifest(Path.of("."), image);
    assertThat(cluster.run("kubectl exec selaras-0 -- cat /proc/1/status /proc/1/mounts"))
        .contains("Uid:\t10001", "Gid:\t10001", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1")
        .containsPattern(" / \\S+ ro,");
    cluster.run("await_ready selaras-0");
    String lock =
        "/lock '{\"resource_id\":\"report\",\"holder_id\":\"keeper\",\"ttl_ms\":7200000}'";
    String lockId =
        call("selaras-0", lock, 200).replaceFirst("(?s).*(\"lock_id\":\".+?\").*", "$1");
    call("selaras-0", "/queue/produce/mails '{\"message\":\"kept\"}'", 200);
    cluster.run("kubectl exec selaras-2 -- touch /data/old-volume");

    follow("kubectl delete pvc");
    cluster.run("await_ready selaras-2");

    assertThat(cluster.run("kubectl exec selaras-2 -- ls /data")).doesNotContain("old-volume");
    assertThat(call("selaras-2", "/queue/consume/mails", 200)).contains("\"message\":\"kept\"");
    assertThat(call("selaras-2", lock.replace("keeper", "rival"), 409))
        .contains("application/problem+json", "\"status\":409", "\"success\":false")
        .contains("\"type\":", "\"title\":", "\"detail\":");
    call("selaras-2", "/unlock '{" + lockId + "}'", 200);
  }

  private static String call(String pod, String request, int status) throws Exception {
    String response = cluster.run("call_pod " + pod + " " + request);
    assertThat(response).startsWith("HTTP/1.1 " + status);
    return response;
  }

  @Test
  void updates_fromTheLastManifestOn_keepTheDataAndTheMajority() throws Exception {
    applyManifest(lastRelease, lastImage);
    storeData();
    cluster.run("start_load orders");

    cluster.run("echo image: $image >my-values.yaml\n" + GUIDE.code("--take-ownership"));
    assertThat(cluster.run("kubectl get pods -l app=selaras -o 'jsonpath={..containers[*].image}'"))
        .isEqualTo(String.join(" ", image, image, image));
    brokenUpdateStopsAtTheFirstPod();
    updateWaitsForAnEvictedPod();

    String sent = cluster.run("stop_load");
    assertThat(cluster.run("cat failed")).isEmpty();
    assertThat(cluster.run("sort -u healthy").lines()).containsExactly("2", "3");
    assertThat(cluster.run("api /queue/stats/orders")).contains("\"depth\":" + sent + ",");
    assertDataIsKept();
  }

  private void brokenUpdateStopsAtTheFirstPod() throws Exception {
    String others = cluster.run("uids selaras-0 selaras-1");
    cluster.run(UPGRADE + "--set 'settings.cache\\.capacity=many'");
    cluster.run("until kubectl logs selaras-2 2>&1 | grep -i 'capacity.*many'; do sleep 3; done");
    Pause.of(OBSERVED);
    cluster.run("helm rollback selaras --wait --timeout 10m");
    assertThat(cluster.run("uids selaras-0 selaras-1")).isEqualTo(others);
  }

  private void updateWaitsForAnEvictedPod() throws Exception {
    String others = cluster.run("uids selaras-1 selaras-2");
    cluster.run("kubectl cordon machine; evict selaras-0");
    assertThat(cluster.run("! evict selaras-1 2>&1")).contains("disruption budget");
    cluster.run("kubectl rollout restart statefulset/selaras");
    Pause.of(OBSERVED);
    assertThat(cluster.run("uids selaras-1 selaras-2")).isEqualTo(others);
    assertThat(cluster.run("kubectl logs deployment/selaras-updater --tail 3"))
        .contains("waiting for selaras-0");
    cluster.run("kubectl uncordon machine; rolled_out");
    assertThat(cluster.run("uids selaras-1 selaras-2")).doesNotContain(others.split(" ", -1));
  }

  @Test
  void scheduledBackup_ofAClusterWithTls_isRestored() throws Exception {
    cluster.run(
        """
        kubectl create -f - <<<'---
        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: selaras-backups},
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}'
        echo 'auth: {operatorTokenSecret: selaras-operator}
        backup: {schedule: "@yearly", claim: selaras-backups, keep: 1}' >my-values.yaml
        """);
    assertThat(cluster.run(INSTALL)).contains("acquired a lock");
    backUp("empty");
    storeData();
    follow("-out ca.crt", "-out node.crt", "kubectl delete pod -l");
    assertThat(cluster.run("helm test selaras --logs")).contains("acquired a lock");
    assertThat(backUp("full")).containsOnlyOnce("removed");
    cluster.run("api '/queue/consume/mails?ack=auto'");

    cluster.define("aside='raft redis pages'");
    follow(">cluster.backup", "--replicas=0", "backup restore", "RESTORE_FILE=", "RESTORE_FILE-");
    follow("rm -r /data/restore", "helm upgrade");

    assertDataIsKept();
  }

  @Test
  void fiveNodes_withAnExternalRedis_serveAnAutoscaler_andRefuseToBeResized() throws Exception {
    cluster.run(
        """
        kubectl run redis --image $image --port 6379 --expose --command -- \
          redis-server --dir /tmp --protected-mode no --appendonly yes
        echo 'nodes: 5
        resources: {requests: {cpu: 200m, memory: 1Gi}}
        redis: {external: {uri: "redis://redis:6379", usePassword: false}}' >my-values.yaml
        """);
    assertThat(cluster.run(INSTALL)).contains("selaras-4.selaras-nodes: 200");
    storeData();

    String recipe = GUIDE.code("ScaledObject");
    String url = recipe.replaceFirst("(?s).* url: (\\S+).*", "$1");
    String field = recipe.replaceFirst("(?s).* valueLocation: (\\S+).*", "$1");
    assertThat(
            cluster.run("curl -fsS --connect-to ::$(service_ip): --oauth2-bearer $reader " + url))
        .containsPattern("\"" + field + "\":1[,}]");
    var refusals =
        Map.of(
            "nodes=3", "nodes must stay 5",
            "storage.size=6Gi", "must stay 5Gi",
            "redis.external.uri=", "leave the messages behind");
    for (var refusal : refusals.entrySet()) {
      assertThat(cluster.run("! " + UPGRADE + "2>&1 --set " + refusal.getKey()))
          .contains(refusal.getValue());
    }
  }

  private static void applyManifest(Path root, String nodeImage) throws Exception {
    cluster.run(INSTALL.lines().findFirst().orElseThrow());
    cluster.run(
        "with_image %s '%s/docker/kubernetes.yaml' | kubectl apply -f -"
            .formatted(nodeImage, root));
    cluster.run("rolled_out; in_pod wait-ready");
  }

  /** Runs the guide's code blocks that contain these texts. */
  private static void follow(String... parts) throws Exception {
    for (String part : parts) {
      String withImage = "<(with_image $image docker/kubernetes-volume.yaml)";
      cluster.run(GUIDE.code(part).replace("docker/kubernetes-volume.yaml", withImage));
    }
  }

  private static String backUp(String job) throws Exception {
    return cluster.run(
        """
        kubectl create job %1$s --from cronjob/selaras-backup
        kubectl wait --for condition=Complete job/%1$s --timeout 5m
        kubectl logs job/%1$s
        """
            .formatted(job));
  }

  private static void storeData() throws Exception {
    cluster.run(
        """
        api /lock '{"resource_id":"report","holder_id":"keeper","ttl_ms":7200000,"request_id":"l"}'
        api /queue/produce/mails '{"message":"kept","request_id":"m"}'
        """);
  }

  private static void assertDataIsKept() throws Exception {
    assertThat(cluster.run("in_pod locks show report")).contains("keeper");
    assertThat(cluster.run("api /queue/consume/mails")).contains("\"kept\"");
  }
}
