package gcounter.daemon.store;

import gcounter.node.safeguard.Safeguard;
import gcounter.services.etcd.Contents;
import gcounter.services.etcd.Member;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Counts which store most names in the options serve. A name that serves nothing counts against every store, because it
 * may hold the real one. Names that lead to the same member of etcd have one vote together, in favour or against.
 */
record Vote(List<URI> names, Collection<Member> members) {
    /** A member of etcd. Its id alone does not identify it, because a copy may have the same. */
    private record Voter(Contents store, long id) {}

    /**
     * Returns whether more than half of the names serve these contents. Half suffices for a store that has an id and no
     * rival, or else a list of two or four would need more members than etcd's own quorum.
     */
    boolean elects(Contents store) {
        List<Contents> others = members.stream().filter(Member::serves).map(Member::contents)
                .filter(other -> !other.equals(store)).toList();
        int lead = store.hasId() && others.stream().noneMatch(Contents::hasId) ? 0 : 1;
        List<Voter> supporters = new ArrayList<>();
        List<Voter> dissenters = new ArrayList<>();
        for (URI name : names) {
            Optional<Voter> dissenter = others.stream().flatMap(other -> voter(name, other, 1).stream()).findFirst();
            voter(name, store, lead).ifPresentOrElse(supporters::add, () -> dissenter.ifPresent(dissenters::add));
        }
        int silent = names.size() - supporters.size() - dissenters.size();
        int inFavour = Set.copyOf(supporters).size();
        @Safeguard("a member with two names dissents once")
        int dissenting = Set.copyOf(dissenters).size();
        return inFavour > 0 && inFavour - dissenting - silent >= lead;
    }

    /**
     * Returns a member through which the name serves the store. The store needs the lead among the name's
     * addresses too, either those of IPv4 or those of IPv6, because etcd may listen on only one kind.
     */
    private Optional<Voter> voter(URI name, Contents store, int lead) {
        Collection<List<Member>> families = members.stream().filter(member -> member.name().equals(name))
                .collect(Collectors.partitioningBy(Member::isOnIpv6)).values();
        return families.stream().flatMap(family -> voterAmong(family, store, lead).stream()).findFirst();
    }

    private static Optional<Voter> voterAmong(List<Member> family, Contents store, int lead) {
        List<Member> inFavour = family.stream().filter(member -> member.serves(store)).toList();
        int against = family.size() - inFavour.size();
        Optional<Voter> first = inFavour.stream().map(member -> new Voter(store, member.id())).findFirst();
        return inFavour.size() - against >= lead ? first : Optional.empty();
    }
}
