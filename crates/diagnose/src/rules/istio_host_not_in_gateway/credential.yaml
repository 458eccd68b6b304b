brief:
  title_gateway_needs: [Secret in the wrong namespace, Secret 的命名空间不对]
  title_gateway_credentialname: [Wrong Secret name, Secret 名称不对]
en:
  why: Istio looks up the Secret by this exact name in the namespace of the gateway pods. If it is missing, TLS connections are reset.
  shows: the name and namespace of the Secret
  gateway_selector_credentialname: the Gateway's selector and credentialName
  note_secret_gateway: the Secret that the Gateway needs
  note_pasted_certificate: the pasted certificate
  title_gateway_needs: Gateway {gateway} needs Secret {name} in its pods' namespace, {home}, but the Secret is in {namespace}
  usually: usually {home}
  fix_create_secret: Create the Secret in the namespace of the gateway pods.
  title_gateway_credentialname: Gateway {gateway} has credentialName {name}, but the pasted Secret is named {pasted}
  fix_correct_credentialname: Correct `credentialName`, or create a Secret with that name.
zh:
  why: Istio 在网关 Pod 所在的命名空间中按这个名称查找 Secret。找不到时，TLS 连接会被重置。
  shows: 该 Secret 的名称和命名空间
  gateway_selector_credentialname: 它的 selector 和 credentialName
  note_secret_gateway: Gateway 需要的 Secret
  note_pasted_certificate: 粘贴的证书
  title_gateway_needs: Gateway {gateway} 需要 Secret {name} 位于其 Pod 所在的命名空间 {home}，但该 Secret 在 {namespace} 中
  usually: （通常是 {home}）
  fix_create_secret: 在网关 Pod 所在的命名空间中创建该 Secret。
  title_gateway_credentialname: Gateway {gateway} 的 credentialName 是 {name}，但粘贴的 Secret 是 {pasted}
  fix_correct_credentialname: 更正 `credentialName`，或创建同名的 Secret。
guesses: [usually]
