name: Porthole
description: Diagnoses a Kubernetes cluster after a failed step, writes the verdict to the job summary and uploads the page as an artifact.
branding:
  icon: life-buoy
  color: blue

inputs:
  context:
    description: The kubeconfig context. Defaults to the current context.
  kubeconfig:
    description: The path of a kubeconfig file. Defaults to the file that kubectl uses.
  namespace:
    description: The namespace to read. Defaults to the context's namespace, or to all namespaces if the context has none.
  all-namespaces:
    description: Set to true to read all namespaces, even if the context has a namespace.
    default: 'false'
  lang:
    description: The language of the report, en or zh.
    default: en
  mask:
    description: Additional texts to mask, one per line. Pass them from a secret, because the log shows the inputs of a step.
  timeout:
    description: The time limit for each kubectl command, in seconds. Defaults to 60.
  artifact-name:
    description: The name of the artifact. Defaults to "porthole", the job's id and a random suffix.
  retention-days:
    description: The number of days to keep the artifact.
    default: '7'
  version:
    description: The release to download, as a tag or "latest". Defaults to the version of the action.
  repository:
    description: The repository to download from, as OWNER/REPO. Defaults to the repository of the action.
  archive:
    description: The path of a release archive to use instead of a download. Its checksum is not verified.
  program:
    description: The path of an installed porthole to use instead of a download. porthole.html must be in the same folder.

outputs:
  exit-code:
    description: The exit code of porthole collect. Empty if the program could not be installed.
    value: ${{ steps.collect.outputs.exit-code }}
  report:
    description: The path of the Markdown report. Empty if there is none.
    value: ${{ steps.collect.outputs.report }}
  page:
    description: The path of the page. Empty if there is none.
    value: ${{ steps.collect.outputs.page }}
  artifact-url:
    description: The URL of the artifact. Empty if nothing was uploaded.
    value: ${{ steps.upload.outputs.artifact-url }}

runs:
  using: composite
  steps:
    - id: collect
      shell: bash
      # On Windows, the action's path has backslashes.
      run: bash "${GITHUB_ACTION_PATH//\\//}/scripts/action.sh"
      env:
        INPUT_CONTEXT: ${{ inputs.context }}
        INPUT_KUBECONFIG: ${{ inputs.kubeconfig }}
        INPUT_NAMESPACE: ${{ inputs.namespace }}
        INPUT_ALL_NAMESPACES: ${{ inputs.all-namespaces }}
        INPUT_LANG: ${{ inputs.lang }}
        INPUT_MASK: ${{ inputs.mask }}
        INPUT_TIMEOUT: ${{ inputs.timeout }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_REPOSITORY: ${{ inputs.repository || github.action_repository }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_PROGRAM: ${{ inputs.program }}

    - id: upload
      if: steps.collect.outputs.results != ''
      continue-on-error: true
      uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: ${{ inputs.artifact-name || steps.collect.outputs.artifact-name }}
        path: ${{ steps.collect.outputs.results }}
        retention-days: ${{ inputs.retention-days }}

    - if: steps.collect.outputs.page != '' && steps.upload.outputs.artifact-url != ''
      shell: bash
      run: printf '\n[Download the page](%s), unzip it and open porthole.html to see the diagrams.\n' "$URL" >>"$GITHUB_STEP_SUMMARY"
      env:
        URL: ${{ steps.upload.outputs.artifact-url }}
