//! The record of a component in words.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::{phrase, text};
use porthole_model::records::{Record, record};

const IF_IT_STOPS: Text = text!("If it stops", "如果它停止");
const TALKS_TO: Text = text!("It talks to", "它访问");
const CHECK_IT: Text = text!("Check it", "检查命令");

/// The peers that are no product, or that prose calls by another name.
const PEERS: [(&str, Text); 12] = [
    ("backend", text!("an external service", "外部服务")),
    ("certificate-authority", text!("certificate authorities", "证书颁发机构")),
    ("cloud", text!("the cloud's API", "云服务商的 API")),
    ("container-runtime", text!("the container runtime", "容器运行时")),
    ("dns-provider", text!("DNS services outside the cluster", "集群外的 DNS 服务")),
    ("git", text!("Git repositories", "Git 仓库")),
    ("kube-apiserver", text!("the API server", "API Server")),
    ("kubelet", text!("the kubelet", "kubelet")),
    ("pods", text!("other pods", "其他 Pod")),
    ("registry", text!("registries", "镜像仓库")),
    ("secret-store", text!("external secret stores", "外部密钥存储")),
    ("storage", text!("the storage system", "存储系统")),
];

pub fn peer(id: &str) -> Option<Phrase> {
    let general = PEERS.iter().find(|(known, _)| *known == id).map(|(_, name)| name.phrase());
    general.or_else(|| Some(Phrase::untranslated(record(id)?.name)))
}

/// What happens if it stops, what it talks to and how to check it, each with its heading.
pub fn facts(record: &Record) -> Vec<(Text, Phrase)> {
    let peers = record
        .peers
        .split_whitespace()
        .filter_map(peer)
        .reduce(|all, next| phrase!("{all}, {next}", "{all}、{next}", all = all, next = next));
    let check = record.check.map(|command| Phrase::untranslated(format!("`{command}`")));
    [(IF_IT_STOPS, Some(record.without.phrase())), (TALKS_TO, peers), (CHECK_IT, check)]
        .into_iter()
        .filter_map(|(heading, text)| Some((heading, text?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use porthole_model::records::records;

    use super::*;

    #[test]
    fn every_record_is_complete_and_its_check_only_reads() {
        for own in records().iter().flat_map(|whole| whole.parts.iter().chain([whole])) {
            let id = own.id;
            assert!(record(id).is_some_and(|found| std::ptr::eq(found, own)), "{id} is there twice");
            assert!(own.label.en().len() <= 24, "{id}");
            assert!([own.does, own.without].iter().all(|text| text.en().ends_with('.') && text.zh().ends_with('。')), "{id}");
            assert!(own.peers.split_whitespace().all(|id| peer(id).is_some()), "{id}");
            if let Some(check) = own.check {
                assert!(check.starts_with("kubectl get ") || check.starts_with("kubectl describe "), "{id}");
                assert!(
                    !check.contains(['|', ';', '$']) && !check.split([' ', ',']).any(|word| matches!(word, "secret" | "secrets")),
                    "{id}"
                );
            }
        }
    }
}
