//! Finishes a title: its subject, its first letter and its end.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

use crate::wording::Wording;

/// Prefixes the title with its subject; `who` is empty if the subject is unknown. A container often has the name of its
/// workload, so that name in the title does not stand for a pod.
pub(super) fn with_subject(title: Phrase, who: &Wording, is_harmless: bool) -> Phrase {
    let (is_pod, who) = (matches!(who, Wording::Object(_)), who.phrase());
    let title = if is_harmless { phrase!("{title} (usually harmless)", "{title}（通常无害）", title = title) } else { title };
    if !who.en.is_empty() && title.en.split(' ').next() == Some(&who.en) {
        title
    } else if who.en.is_empty() || !is_pod && title.en.split([' ', '/', ':', '"']).any(|word| word == who.en) {
        Phrase { en: capitalize(title.en), zh: title.zh }
    } else if title.en.starts_with("cannot ") && title.zh.starts_with("无法") {
        let space = if who.zh.ends_with(|last: char| last.is_ascii()) { " " } else { "" };
        Phrase { en: format!("{} {}", who.en, title.en), zh: format!("{}{space}{}", who.zh, title.zh) }
    } else {
        phrase!("{who}: {title}", "{who}：{title}", who = who, title = title)
    }
}

/// Removes the colon that is left where the text was cut before a reason: `… to server:`, `… (Init:)`.
pub(super) fn trim_end(title: &mut Phrase) {
    for text in [&mut title.en, &mut title.zh] {
        let body = text.trim_end_matches([')', '）']);
        let cut = body.trim_end_matches([':', '：', ' ']).len()..body.len();
        text.replace_range(cut, "");
    }
}

pub(super) fn capitalize(text: String) -> String {
    // Names at the beginning keep their lower case.
    const NAMES: [&str; 13] = [
        "etcd",
        "kubectl",
        "kubeadm",
        "containerd",
        "runc",
        "crictl",
        "nginx",
        "helm",
        "systemd",
        "flannel",
        "npm",
        "cert-manager",
        "talosctl",
    ];
    let mut chars = text.chars();
    match chars.next() {
        Some(first)
            if text.split(' ').next().is_some_and(|word| word.bytes().all(|byte| byte.is_ascii_lowercase()) && !NAMES.contains(&word)) =>
        {
            first.to_uppercase().chain(chars).collect()
        }
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use porthole_base::i18n::Phrase;

    use super::trim_end;

    #[test]
    fn no_title_ends_in_a_colon() {
        for (raw, trimmed) in
            [("No answer from db: ", "No answer from db"), ("web is stuck (Init:)", "web is stuck (Init)"), ("a: b", "a: b")]
        {
            let mut title = Phrase::untranslated(raw);
            trim_end(&mut title);
            assert_eq!(title.en, trimmed);
        }
    }
}
