paused: true
networkPolicy: {enabled: false}
metrics: {enabled: false}
global: {openshift: true}
