package gcounter.services.etcd;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Counts which store most names in the options serve. A name that serves nothing counts against every store, because it
 * may hold the real one. Names that lead to the same member of etcd have one vote together.
 */
record Vote(List<URI> names, Collection<Member> members) {
    /**
     * Returns whether more than half of the names serve these contents. Half suffices for a store that has an id and no
     * rival, or else a list of two or four would need more members than etcd's own quorum.
     */
    boolean elects(Contents store) {
        boolean hasRival = members.stream().filter(Member::serves).map(Member::contents)
                .anyMatch(other -> other.hasId() && !other.equals(store));
        int lead = store.hasId() && !hasRival ? 0 : 1;
        List<Long> voters = names.stream().flatMap(name -> voter(name, store, lead).stream()).toList();
        long inFavour = voters.stream().distinct().count();
        int against = names.size() - voters.size();
        return inFavour > 0 && inFavour - against >= lead;
    }

    /**
     * Returns etcd's id of a member through which the name serves the store. The store needs the lead among the name's
     * addresses too, either those of IPv4 or those of IPv6, because etcd may listen on only one kind.
     */
    private Optional<Long> voter(URI name, Contents store, int lead) {
        Collection<List<Member>> families = members.stream().filter(member -> member.name().equals(name))
                .collect(Collectors.partitioningBy(Member::isOnIpv6)).values();
        return families.stream().flatMap(family -> voterAmong(family, store, lead).stream()).findFirst();
    }

    private static Optional<Long> voterAmong(List<Member> family, Contents store, int lead) {
        List<Member> inFavour = family.stream().filter(member -> member.serves(store)).toList();
        int against = family.size() - inFavour.size();
        return inFavour.size() - against >= lead ? inFavour.stream().map(Member::id).findFirst() : Optional.empty();
    }
}
