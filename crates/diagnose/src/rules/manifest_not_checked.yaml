brief:
  title: []
en:
  summary: Templates, patches, placeholders and custom resources are only partly checked.
  title_unrendered_helm: Unrendered Helm templates are only partly checked
  why_templated_values: Templated values, missing fields and YAML syntax were not checked.
  fix_render_chart: Render the chart with `helm template`, and paste the output.
  shows_rendered_manifests_chart: the rendered manifests; run this in the chart directory
  note_template_action: a template action
  title_manifests_used: Manifests used with a Kustomization are only partly checked
  why_kustomize_add: Kustomize can add labels, names and fields, and a patch is not a complete object.
  fix_render_manifests: Render the manifests with `kubectl kustomize` and paste the output.
  shows_rendered_manifests_kustomization: the rendered manifests; run this in the Kustomization's directory
  note_kustomization: the Kustomization
  title_placeholder_not: '{object} has a placeholder, which was not checked'
  why_values_substituted: Values that are substituted later cannot be checked.
  fix_replace_placeholders: Replace the placeholders before you apply the file.
  note_placeholder: a placeholder
  title_field_names: 'Field names in custom resources were not checked: {kinds}'
  why_schemas_resources: The schemas for these resources are only available in the cluster.
  fix_validate_resources: Validate the resources with a server-side dry run.
  note_custom_resource: a custom resource
  title_charts: '{n} Helm ‹chart was|charts were› not checked; render ‹it|them› first'
  title_overlays: '{n} ‹Kustomization was|Kustomizations were› not checked; render ‹it|them› first'
  why_not_rendered: Templates and patches are not the objects that a cluster receives, so their files were skipped.
  fix_render_folder: Render the folder, then paste the output or pipe it into `porthole`.
  shows_rendered_in: the rendered manifests; run this in {opened}
  note_not_rendered: the entry point of the folder
zh:
  title_charts: 未检查 {n} 个 Helm Chart，请先渲染
  title_overlays: 未检查 {n} 个 Kustomization，请先渲染
  why_not_rendered: 模板和补丁还不是集群最终收到的对象，因此跳过了这些文件。
  fix_render_folder: 渲染该文件夹，然后粘贴输出，或通过管道传给 `porthole`。
  shows_rendered_in: 渲染后的清单；请在 {opened} 中运行
  note_not_rendered: 该文件夹的入口文件
  summary: 模板、补丁、占位符和自定义资源只能部分检查。
  title_unrendered_helm: Helm 模板在渲染之前只能部分检查
  why_templated_values: 未检查模板中的值、缺少的字段和 YAML 语法。
  fix_render_chart: 用 `helm template` 渲染 chart，然后粘贴输出。
  shows_rendered_manifests_chart: 渲染后的清单；请在 chart 目录中运行
  note_template_action: 模板动作
  title_manifests_used: 与 Kustomization 一起的清单只能部分检查
  why_kustomize_add: Kustomize 可以添加标签、名称和字段，而补丁不是完整的对象。
  fix_render_manifests: 用 `kubectl kustomize` 渲染，然后粘贴输出。
  shows_rendered_manifests_kustomization: 渲染后的清单；请在 Kustomization 所在目录中运行
  note_kustomization: Kustomization 文件
  title_placeholder_not: '{object} 含有占位符，未作检查'
  why_values_substituted: 稍后才填入的值无法检查。
  fix_replace_placeholders: 应用文件之前请替换占位符。
  note_placeholder: 占位符
  title_field_names: 未检查自定义资源的字段名：{kinds}
  why_schemas_resources: 它们的 schema 只能从集群中获取。
  fix_validate_resources: 用服务端试运行检查它们。
  note_custom_resource: 自定义资源
