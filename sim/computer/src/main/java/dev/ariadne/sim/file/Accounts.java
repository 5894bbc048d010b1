package dev.ariadne.sim.file;

import dev.ariadne.sim.hook.process.PermissionChecks;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** The users and groups of a machine: root, and the user that runs the program. */
final class Accounts extends UserPrincipalLookupService {
    static final Account ROOT = new Account("root", 0);
    static final Account USER = new Account("ariadne", 1000);

    /** The group that has the same name and number as a user. */
    record Group(Account user) implements GroupPrincipal {
        @Override
        public String getName() {
            return user.getName;
        }

        @Override
        public String toString() {
            return getName();
        }
    }

    record Account(String getName, int id) implements UserPrincipal {
        @Override
        public String toString() {
            return getName;
        }
    }

    @Override
    public UserPrincipal lookupPrincipalByName(String name) throws UserPrincipalNotFoundException {
        return find(name);
    }

    @Override
    public GroupPrincipal lookupPrincipalByGroupName(String name) throws UserPrincipalNotFoundException {
        return new Group(find(name));
    }

    private static Account find(String name) throws UserPrincipalNotFoundException {
        PermissionChecks.runtime("lookupUserInformation");
        for (Account account : new Account[] {ROOT, USER}) {
            if (name.equals(account.getName) || name.equals(String.valueOf(account.id))) {
                return account;
            }
        }
        throw new UserPrincipalNotFoundException(name);
    }
}
