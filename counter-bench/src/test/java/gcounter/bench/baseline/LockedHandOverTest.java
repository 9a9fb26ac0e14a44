package gcounter.bench.baseline;

import gcounter.testkit.HandOverContract;

class LockedHandOverTest extends HandOverContract {
    LockedHandOverTest() {
        super(new LockedHandOver(), handOver -> handOver.lane);
    }
}
