# fixed: values that leave nothing to chance. restarts: changes that run it again. quiet: changes that must not.
# refused: values that are refused, and words of the refusal.
optional: [bindings.nats]
fixed: {workers: 1}
programs: [shop, shop-test, reports, reports-test]
no-metrics: The program is the user's; panels and alerts read those of the kubelet.
restarts:
  - {command: date}
  - {secrets: {KEY: other}}
  - {workers: 2}
quiet:
  - {networkPolicy: {enabled: false}}
  - {schedule: {cron: "0 3 * * *"}, runOnChange: always}
refused:
  - {case: a schedule in words, values: {schedule: {cron: every night}}, words: five cron fields}
  - {case: a schedule with seconds, values: {schedule: {cron: "0 0 3 * * *"}}, words: five cron fields}
  - {case: an offset for a time zone, values: {schedule: {timeZone: "+02:00"}}, words: Europe/Berlin}
  - {case: no worker, values: {workers: 0}, words: 'minimum: got 0, want 1'}
  - {case: arguments as text, values: {arguments: --day today}, words: 'got string, want array'}
  - {case: a GPU that is no extended resource, values: {gpu: {resource: memory}}, words: /gpu/resource}
  - {case: a variable of the chart, values: {env: {RANK: 1}}, words: The chart sets RANK}
  - {case: host names that are too long, values: {workers: 2, fullnameOverride: a123456789b123456789c123456789d123456789e123456789}, words: at most 49 characters}
