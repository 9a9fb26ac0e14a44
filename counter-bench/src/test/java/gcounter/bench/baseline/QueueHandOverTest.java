package gcounter.bench.baseline;

import gcounter.testkit.HandOverContract;

class QueueHandOverTest extends HandOverContract {
    QueueHandOverTest() {
        super(new QueueHandOver(), handOver -> handOver.writer);
    }
}
