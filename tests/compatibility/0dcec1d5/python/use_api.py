import faultline

run = faultline.run("scenarios/tiny.json", seed=7, overrides={"until": "400ms"}, env={"UNUSED": "1"}, args=["--quiet"])
assert isinstance(run, faultline.Run) and run and run.passed and str(run) == run.verdict == "ok"
assert (run.exit_code, run.regression, run.timeline, run.json["digest"]) == (0, None, (), run.digest)
assert run.command.startswith("UNUSED=1 faultline run ") and faultline.find_program()
assert all(isinstance(p, faultline.Property) and isinstance(p.text, str) for p in run.properties)
assert ("NODUP", "ok") in [(p.name, p.verdict) for p in run.properties]

campaign = faultline.fuzz("FloodingConsensus", runs=2000, duration="10min", seed=1, jobs=1, model="model.json",
                          out="python/found", args=["--property", "CAGR"])
assert isinstance(campaign, faultline.Campaign) and not campaign and not campaign.passed
assert (campaign.verdict, campaign.exit_code) == ("violated", 1) and campaign.command and campaign.json
failure, = campaign.failures
assert isinstance(failure, faultline.Failure) and failure.name == "CAGR" and failure.first_run <= campaign.runs
assert failure.text and failure.timeline and failure.file.is_file() and "CAGR" in str(campaign)
assert faultline.run(failure.file, regression=True, nearby=1).exit_code == 1

try:
    faultline.run("wrong.json")
except faultline.Error:
    print("the API works")
