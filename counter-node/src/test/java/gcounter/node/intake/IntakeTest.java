package gcounter.node.intake;

import gcounter.testkit.HandOverContract;

class IntakeTest extends HandOverContract {
    IntakeTest() {
        super(new Intake(1, Lane.CAPACITY), intake -> intake.lane(0));
    }
}
