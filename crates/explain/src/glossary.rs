//! Explains words: kinds, states, conditions, reasons, exit codes and signals in kubectl's output, and terms of the documentation.
//!
//! Sources of `glossary.yaml`: kubectl's printers (pkg/printers/internalversion), the kubelet's event reasons and container states
//! (pkg/kubelet/events, pkg/kubelet/images), the controllers' own reasons, and POSIX for exit codes and signals. Besides, for
//! - `CrashLoopBackOff`: kubernetes/website feature-gates/KubeletCrashLoopBackOffMax.md, on by default since 1.35;
//! - `Init:N/M`: kubernetes/website content/en/docs/concepts/workloads/pods/sidecar-containers.md;
//! - `OOMKilled`: containerd/containerd pkg/oom/v2/v2.go, Linux Documentation/admin-guide/cgroup-v2.rst;
//! - `Healthy`, `ComponentStatus`: kubernetes/kubernetes `pkg/registry/core/rest/storage_core.go`;
//! - the release since which a kind is deprecated: the warning that the API server sends with it;
//! - terms: kubernetes/website content/en/docs/reference/glossary, and content/zh-cn for their Chinese names.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::text;

/// The entries of `glossary.yaml`: category, words separated by commas, and definition.
static ENTRIES: &[(TermKind, &str, Text)] = include!(concat!(env!("OUT_DIR"), "/glossary.rs"));

/// The category of a glossary word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TermKind {
    /// A kind of object, by any name that kubectl accepts.
    Kind,
    /// In the column STATUS.
    Status,
    /// A condition of an object.
    Condition,
    /// The reason of an event or a condition.
    Reason,
    /// An exit code.
    Exit,
    /// A signal, by number or name.
    Signal,
    /// A term of the documentation, in either language.
    Term,
}

impl TermKind {
    const ALL: [Self; 7] = [Self::Kind, Self::Status, Self::Condition, Self::Reason, Self::Exit, Self::Signal, Self::Term];

    /// The display name.
    pub(crate) const fn name(self) -> Text {
        match self {
            Self::Kind => text!("resource kind", "资源类型"),
            Self::Status => text!("state", "状态"),
            Self::Condition => text!("condition", "状况"),
            Self::Reason => text!("reason", "原因"),
            Self::Exit => text!("exit code", "退出码"),
            Self::Signal => text!("signal", "信号"),
            Self::Term => text!("term", "术语"),
        }
    }
}

/// The meaning of a word in a category, ignoring case. Also understands `Init:2/3`, `Init:Error`, `ExitCode:1`, `Signal:9` and `pvc`.
pub fn term_meaning(category: TermKind, word: &str) -> Option<Phrase> {
    if category == TermKind::Kind {
        let kind = Kind::parse(word);
        return find(category, kind.name().split('.').next().unwrap_or_default());
    }
    if category == TermKind::Exit {
        return find(category, word).or_else(|| by_signal(word));
    }
    if category == TermKind::Status {
        if let Some(code) = word.strip_prefix("ExitCode:") {
            return term_meaning(TermKind::Exit, code);
        }
        if let Some(signal) = word.strip_prefix("Signal:") {
            return term_meaning(TermKind::Signal, signal);
        }
        if let Some(state) = word.strip_prefix("Init:").filter(|state| *state != "N/M") {
            if state.contains('/') {
                return term_meaning(category, "Init:N/M");
            }
            let of = term_meaning(category, state)?;
            return Some(Phrase { en: format!("Init container: {}", of.en), zh: format!("Init 容器的状态：{}", of.zh) });
        }
    }
    find(category, word)
}

/// Explains an exit code above 128 that has no entry of its own by its signal.
fn by_signal(code: &str) -> Option<Phrase> {
    let number = code.parse::<u32>().ok()?.checked_sub(128)?.to_string();
    let (_, words, means) =
        entries().find(|(category, words, _)| *category == TermKind::Signal && words.split(", ").next() == Some(&number))?;
    let name = words.rsplit(", ").next().unwrap_or_default();
    Some(Phrase { en: format!("Killed by {name}: {}", means.en), zh: format!("被 {name} 终止：{}", means.zh) })
}

fn find(category: TermKind, word: &str) -> Option<Phrase> {
    let has_word = |words: &str| words.split(", ").any(|it| it.eq_ignore_ascii_case(word));
    ENTRIES.iter().find(|(entry, words, _)| *entry == category && has_word(words)).map(|(.., meaning)| meaning.phrase())
}

/// Every meaning of a word, with its category.
pub(crate) fn meanings(word: &str) -> Vec<(TermKind, Phrase)> {
    TermKind::ALL.into_iter().filter_map(|category| Some((category, term_meaning(category, word)?))).collect()
}

/// The glossary entries: category, words and meaning.
pub(crate) fn entries() -> impl Iterator<Item = (TermKind, &'static str, Phrase)> {
    ENTRIES.iter().map(|&(category, words, meaning)| (category, words, meaning.phrase()))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::prose;

    #[test]
    fn every_word_has_one_definition_in_both_languages() {
        let mut seen = BTreeSet::new();
        for (category, words, phrase) in entries() {
            prose::check_sentences(words, &phrase.en, &phrase.zh);
            for word in words.split(", ") {
                assert!(seen.insert((category.name().en(), word.to_ascii_lowercase())), "{word} is there twice");
                assert_eq!(term_meaning(category, word).as_ref(), Some(&phrase), "{word}");
            }
        }
    }

    #[test]
    fn words_that_kubectl_puts_together() {
        for (word, begins) in [
            ("Init:2/3", "N of M init containers"),
            ("Init:ErrImagePull", "Init container: The image could"),
            ("ExitCode:137", "Killed by SIGKILL"),
            ("Signal:9", "Killed immediately"),
            ("oomkilled", "The kernel killed"),
        ] {
            assert!(term_meaning(TermKind::Status, word).is_some_and(|it| it.en.starts_with(begins)), "{word}");
        }
        assert_eq!(term_meaning(TermKind::Status, "65301"), None);
        assert_eq!(meanings("Ready").len(), 2);
    }

    #[test]
    fn every_kind_by_any_of_its_names() {
        for kind in Kind::BUILT_IN {
            let means = find(TermKind::Kind, kind.name());
            assert!(means.is_some(), "{kind}");
            assert_eq!(term_meaning(TermKind::Kind, kind.plural()), means, "{kind}");
        }
        for word in ["deployment", "pvc", "Service", "deployments.apps", "crds"] {
            assert!(term_meaning(TermKind::Kind, word).is_some(), "{word}");
        }
        assert_eq!(term_meaning(TermKind::Kind, "widgets.example.org"), None);
    }

    #[test]
    fn every_exit_code_that_people_meet() {
        for code in [0, 1, 2, 126, 127, 128, 129, 130, 131, 132, 134, 135, 136, 137, 139, 141, 143, 255] {
            assert!(term_meaning(TermKind::Exit, &code.to_string()).is_some(), "{code}");
        }
        assert!(term_meaning(TermKind::Exit, "135").is_some_and(|it| it.en.starts_with("Killed by SIGBUS: Mapped")));
        assert_eq!(term_meaning(TermKind::Exit, "3"), None);
    }
}
