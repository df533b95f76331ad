import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import java.util.List;

/** A member of Hazelcast on the given port, which talks to nobody outside this machine. */
final class HazelcastMember {
  private HazelcastMember() {}

  public static void main(String[] args) {
    Config config = new Config();
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    // by default it collects invalidations for up to ten seconds
    config.setProperty("hazelcast.map.invalidation.batch.enabled", "false");
    var network = config.getNetworkConfig();
    network.setPort(Integer.parseInt(args[0])).setPortAutoIncrement(false);
    network.getInterfaces().setEnabled(true).addInterface(Servers.HOST);
    network.getJoin().getMulticastConfig().setEnabled(false);
    network.getJoin().getAutoDetectionConfig().setEnabled(false);
    network
        .getJoin()
        .getTcpIpConfig()
        .setEnabled(true)
        .setMembers(List.of(Servers.addresses("", Servers.HAZELCAST, port -> port)));
    Hazelcast.newHazelcastInstance(config);
  }
}
