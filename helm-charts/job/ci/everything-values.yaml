command: torchrun train.py "$@"
arguments: [--epochs, "3"]
schedule: {cron: "0 3 * * mon-fri", timeZone: Europe/Berlin}
runOnChange: always
workers: 2
gpu: {count: 2, runtimeClass: nvidia}
env: {RATE: 0.01}
secrets: {API_KEY: only-an-example}
bindings: {objectStore: lake-binding}
volume: {claim: ratings}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
tolerations: [{key: dedicated, operator: Equal, value: compute, effect: NoSchedule}]
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
