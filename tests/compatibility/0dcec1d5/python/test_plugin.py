def test_a_run_passes(faultline):
    assert faultline.run("../scenarios/tiny.json", seed=7).passed


def test_a_campaign_passes(faultline):
    assert faultline.fuzz("../scenarios/tiny.json", runs=1000).runs == 5


def test_a_violation_fails_the_test(faultline):
    faultline.run("../written/FloodingConsensus-CAGR.json")
