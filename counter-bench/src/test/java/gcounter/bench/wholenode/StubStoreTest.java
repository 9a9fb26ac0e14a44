package gcounter.bench.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StubStoreTest {
    private final StubStore store = new StubStore();

    private String call(String fields) {
        return store.answer(("{'body':{" + fields + ",'msg_id':1}}").replace('\'', '"'));
    }

    @Test
    void keepsTheSlotsOfANodeApart() {
        assertThat(call("'type':'cas','key':'a','from':0,'to':1,'create_if_not_exists':true")).contains("cas_ok");
        assertThat(call("'type':'read','key':'b'")).contains("\"code\":20");
        assertThat(call("'type':'cas','key':'b','from':0,'to':2,'create_if_not_exists':true")).contains("cas_ok");
        assertThat(call("'type':'cas','key':'a','from':2,'to':3")).contains("\"code\":22");
        assertThat(call("'type':'read','key':'a'")).contains("\"value\":1,");
    }
}
