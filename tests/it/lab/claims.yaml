# What the narration of each scenario claims beyond its own expectations and checks.
# `at` is a JSON pointer into the output of `podlab run NAME -o json`.
pending-pod:
- {claim: "The Pod is Pending because of the label", at: /failures/0/moments, has: "didn't match Pod's node affinity/selector"}
- {claim: "The Pod is Pending because of its CPU request", at: /failures/1/moments, has: "Insufficient cpu"}
pod-shutdown:
- {claim: "Requests fail with one replica", at: /failures/0/requestsLost, above: 0}
- {claim: "packer's trap takes 3s", at: /failures/1/secondsToStop, is: 3}
- {claim: "worker uses its whole grace period", at: /failures/2/secondsToStop, is: 20}
- {claim: "With 2s of grace, packer is killed", at: /variants/1/runs/0/entries/1/exitCode, is: 137}
broken-service:
- {claim: "The selector makes requests fail", at: /failures/0/requestsLost, above: 100}
- {claim: "The wrong port makes requests fail", at: /failures/2/requestsLost, above: 100}
- {claim: "The Service keeps its endpoints", at: /failures/2/moments, has: "has ready Pods, but forwards to a port"}
- {claim: "Connections are refused", at: /failures/2/moments, has: "connection refused"}
lost-volume:
- {claim: "All three files exist", at: /commands/1/output, is: "/tmp/in-container\n/scratch/in-emptydir\n/data/in-claim\n"}
- {claim: "A restart loses the container's file", at: /commands/2/output, is: "/scratch/in-emptydir\n/data/in-claim\n"}
- {claim: "A new Pod keeps only the PVC's file", at: /commands/3/output, is: "/data/in-claim\n"}
- {claim: "The PVC stays Terminating", at: /failures/4/moments, has: "stays Terminating while a Pod uses it"}
- {claim: "Deleting the PVC leaves an empty volume", at: /commands/4/output, is: ""}
master-failover:
- {claim: "The other two elect a leader", at: /failures/0/moments, has: "etcd elects"}
- {claim: "Without a majority, writes fail", at: /failures/1/secondsWithoutChanges, above: 25}
- {claim: "Five masters tolerate two failures", at: /variants/3/runs/0/entries/1/secondsWithoutChanges, below: 6}
full-quota:
- {claim: "The fifth Pod is rejected", at: /failures/0/moments, has: "exceeded quota"}
- {claim: "The rollout's Pod is rejected", at: /failures/2/moments, has: "exceeded quota"}
bad-day:
- {claim: "The new Pod stays Pending", at: /failures/0/moments, has: "Insufficient cpu"}
- {claim: "SIGTERM makes at most a few requests fail", at: /failures/1/requestsLost, below: 6}
- {claim: "The selector causes most failed requests", at: /failures/2/requestsLost, above: 90}
- {claim: "The other failures cause few", at: /total/requestsLost, below: 120}
- {claim: "Writes fail on the full volume", at: /failures/3/checkFailed, is: true}
- {claim: "No request fails meanwhile", at: /failures/3/requestsLost, is: 0}
- {claim: "web stops at 5 of 6", at: /failures/4/result, has: "5 of 6 replicas"}
- {claim: "A new etcd leader is elected", at: /failures/5/moments, has: "etcd elects"}
idle-but-full:
- {claim: "The limit becomes the request", at: /commands/0/output, has: "\"requests\":{\"cpu\":\"3\"}"}
- {claim: "The scheduler reports Insufficient cpu", at: /failures/0/moments, has: "Insufficient cpu"}
- {claim: "The node is almost idle", at: /commands/2/output, has: " 0% "}
rollout-deadlock:
- {claim: "Anti-affinity is the cause", at: /failures/0/moments, has: "didn't match pod anti-affinity rules"}
entrypoint-script:
- {claim: "PID 1 is the shell", at: /commands/0/output, has: "1 sh /start.sh"}
- {claim: "SIGKILL comes after 10s", at: /failures/0/secondsToStop, is: 10}
other-namespace:
- {claim: "The lookup fails", at: /commands/1/output, has: "bad address 'web'"}
- {claim: "The first search domain is the Pod's namespace", at: /commands/2/output, has: "search office.svc.cluster.local"}
stuck-disk:
- {claim: "The replacement cannot attach the disk", at: /failures/0/moments, has: "Multi-Attach error"}
- {claim: "The disk stays on node-1", at: /commands/1/output, has: "node-1   true"}
- {claim: "The data is intact", at: /commands/3/output, is: "42 orders\n"}
two-masters:
- {claim: "Scaling fails with two masters", at: /failures/1/checkFailed, is: true}
- {claim: "It also fails with one", at: /variants/1/runs/0/entries/1/checkFailed, is: true}
- {claim: "It succeeds with three", at: /variants/2/runs/0/entries/1/checkFailed, is: false}
no-room-to-surge:
- {claim: "The surge Pod is rejected", at: /failures/0/moments, has: "exceeded quota"}
quota-needs-limits:
- {claim: "The Pod is rejected for lack of a limit", at: /failures/1/moments, has: "must specify limits.memory"}
