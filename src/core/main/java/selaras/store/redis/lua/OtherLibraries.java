package selaras.store.redis.lua;

import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Protocol.Keyword;
import redis.clients.jedis.resps.LibraryInfo;

/**
 * Deletes the libraries of functions that other releases have left in Redis.
 *
 * <p>A deletion loses nothing, since a node that still runs the library loads it again at its next
 * call. A library that has come back in this way is in use, and this node leaves it alone from then
 * on. The nodes that take the place of its users delete it.
 *
 * <p>Not thread-safe.
 */
public final class OtherLibraries {
  private static final System.Logger LOG = System.getLogger(OtherLibraries.class.getName());

  private final Set<String> deleted = new HashSet<>();

  /**
   * Does nothing at a master that refuses functions.
   *
   * @param master sends a command there, and returns its reply or error
   */
  public void deleteUnused(String address, Function<CommandArguments, Object> master) {
    var list =
        new CommandArguments(Command.FUNCTION)
            .add(Keyword.LIST)
            .add(Keyword.LIBRARYNAME)
            .add(LuaLibrary.PREFIX + "[0-9a-f]".repeat(12));
    if (!(master.apply(list) instanceof List<?> reply)) {
      return;
    }
    for (LibraryInfo library : LibraryInfo.LIBRARY_INFO_LIST.build(reply)) {
      String name = library.getLibraryName();
      if (!name.equals(LuaLibrary.NAME) && deleted.add(address + " " + name)) {
        var delete = new CommandArguments(Command.FUNCTION).add(Keyword.DELETE).add(name);
        if (master.apply(delete) instanceof byte[]) {
          LOG.log(Level.INFO, "Redis at {0}: deleted the library {1}", address, name);
        }
      }
    }
  }
}
