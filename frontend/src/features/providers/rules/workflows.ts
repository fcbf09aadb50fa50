/** Copyable CI workflows that publish without a stored secret. */

export function githubWorkflow(portal: string, provider: string, environment: string): string {
  return `jobs:
  publish:
    runs-on: ubuntu-latest${environment ? `\n    environment: ${JSON.stringify(environment)}` : ''}
    permissions: {id-token: write, contents: read}
    env: {ANYWHERE_SERVER: "${portal}"}
    steps:
      - uses: actions/checkout@v4
      - run: pip install "git+$ANYWHERE_SOURCE#subdirectory=platform"
        env: {ANYWHERE_SOURCE: "https://…"}  # where your portal's code comes from
      - run: anywhere publish ./chart --provider ${provider} --channel edge
`
}

export function gitlabJob(portal: string, provider: string, environment: string): string {
  return `publish:
  image: python:3.13${environment ? `\n  environment: ${JSON.stringify(environment)}` : ''}
  variables:
    ANYWHERE_SERVER: "${portal}"
    ANYWHERE_SOURCE: "https://…"  # where your portal's code comes from
  id_tokens:
    ANYWHERE_ID_TOKEN: {aud: "${portal}"}
  script:
    - pip install "git+$ANYWHERE_SOURCE#subdirectory=platform"
    - anywhere publish ./chart --provider ${provider} --channel edge
`
}
