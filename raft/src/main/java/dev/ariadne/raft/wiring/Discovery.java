package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of asking nodes for their cluster's membership.
 *
 * @param answers the responses, by the address of the responding node
 * @param silences an error message for each address that did not respond
 */
public record Discovery(Map<Address, Roster> answers, List<String> silences) {
    private static final int MILLIS_MAX = 500;

    /** Queries the given addresses, and every member address that appears in a response. */
    static Discovery at(Collection<Address> addresses, Wire wire) {
        Map<Address, Roster> answers = new LinkedHashMap<>();
        List<String> silences = new ArrayList<>();
        List<Address> known = new ArrayList<>(addresses);
        for (int i = 0; i < known.size(); i++) {
            Address next = known.get(i);
            try {
                Roster roster = Roster.ask(next, wire, MILLIS_MAX);
                answers.put(next, roster);
                for (Address named : addresses(roster.membership().addresses())) {
                    if (!known.contains(named)) {
                        known.add(named);
                    }
                }
            } catch (IOException e) {
                silences.add(String.valueOf(e.getMessage()));
            }
        }
        return new Discovery(answers, silences);
    }

    /** Returns the addresses of the members, omitting those without a valid address. */
    static List<Address> addresses(AddressBook members) {
        List<Address> addresses = new ArrayList<>();
        for (Contact contact : members.contacts().values()) {
            if (Address.isOne(contact.address())) {
                addresses.add(Address.parse(contact.address()));
            }
        }
        return addresses;
    }

    /** Returns a copy that contains only the responses from the given cluster. */
    Discovery of(long clusterId) {
        Map<Address, Roster> own = new LinkedHashMap<>(answers);
        own.values().removeIf(roster -> roster.from().clusterId() != clusterId);
        return new Discovery(own, silences);
    }

    /** Returns the response of the node with the highest applied index. */
    Optional<Roster> newest() {
        return answers.values().stream()
                .max(Comparator.comparingLong(roster -> roster.membership().index()));
    }

    /** Returns whether a majority of the voters in the newest response has responded. */
    boolean isOfMajority() {
        List<NodeId> answered =
                answers.values().stream().map(roster -> roster.from().nodeId()).toList();
        return newest().stream()
                .map(roster -> roster.membership().configuration().voters())
                .anyMatch(
                        voters -> 2 * voters.stream().filter(answered::contains).count() > voters.size());
    }

    /** Returns the client addresses of the nodes that responded. */
    public Map<NodeId, Address> servers() {
        Map<NodeId, Address> servers = new TreeMap<>();
        answers.forEach((address, roster) ->
                servers.put(roster.from().nodeId(), new Address(address.host(), roster.clientPort())));
        return servers;
    }
}
