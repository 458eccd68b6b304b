//! How tools that follow the logs of several pods name the pod of each line.
//!
//! ```text
//! shop web-0 app message                                             stern; the namespace only with several namespaces
//! {"message":"…","namespace":"shop","podName":"web-0", …}            stern -o json
//! {"pod": "web-0", "container": "app", "message": {…}}               stern -o extjson
//! [web-0 app] message                                                kubetail
//! shop/web-0[app]: message                                           kail
//! ```

use std::borrow::Cow;
use std::collections::BTreeSet;

use porthole_base::strings::{has_random_end, is_name, without_ordinal};

use crate::parse::log::clock::matches_pattern;
use crate::parse::log::shapes::json::Pairs;

/// The container that wrote a line.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Container {
    pub(crate) namespace: Option<String>,
    pub(crate) pod: String,
    pub(crate) name: Option<String>,
}

impl Container {
    pub(crate) fn new(namespace: Option<&str>, pod: &str, name: Option<&str>) -> Option<Self> {
        let is_valid =
            is_name(pod) && namespace.is_none_or(is_name) && name.is_none_or(|it| is_name(it) && it.contains(char::is_alphabetic));
        is_valid.then(|| Self { namespace: namespace.map(str::to_owned), pod: pod.to_owned(), name: name.map(str::to_owned) })
    }
}

/// A line without its prefix.
pub(crate) struct TailedLine<'a> {
    pub(crate) container: Container,
    pub(crate) message: Cow<'a, str>,
    /// Whether the prefix is unambiguous.
    pub(crate) is_certain: bool,
}

/// What is known about the pods of the lines ahead.
pub(crate) struct Known {
    /// Whether the command of such a tool is visible.
    has_command: bool,
    pods: BTreeSet<String>,
}

impl Known {
    pub(crate) fn new(has_command: bool) -> Self {
        Self { has_command, pods: BTreeSet::new() }
    }

    pub(crate) fn add(&mut self, container: Container) {
        self.pods.insert(container.pod);
    }

    /// Adds the pod on a line of kubetail's list. Returns whether the line is such an entry.
    pub(crate) fn add_listed(&mut self, text: &str) -> bool {
        let mut words = text.split_whitespace();
        let container = words.next().and_then(|pod| Container::new(None, pod, words.next())).filter(|_| words.next().is_none());
        container.map(|it| self.add(it)).is_some()
    }

    /// How likely a word is to be the name of a pod, from 0 (not at all) to 3.
    fn rank(&self, word: &str) -> u8 {
        if self.pods.contains(word) {
            3
        } else if is_generated(word) {
            2
        } else {
            u8::from(self.has_command && word.contains('-') && word.starts_with(char::is_alphabetic))
        }
    }
}

/// Whether a name has the suffix that a controller gives to its pods: `web-2x4kz`, `db-0`.
fn is_generated(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_lowercase()) && (has_random_end(name) || without_ordinal(name).is_some())
}

/// The container that stern starts or stops following: `+ shop web-0 › app`.
pub(crate) fn announced(text: &str) -> Option<Container> {
    let (pod, name) = text.trim().strip_prefix(['+', '-'])?.strip_prefix(' ')?.split_once(" › ")?;
    let (namespace, pod) = pod.split_once(' ').map_or((None, pod), |(namespace, pod)| (Some(namespace), pod));
    Container::new(namespace, pod, Some(name))
}

/// Whether this is the line above kubetail's list of pods.
pub(crate) fn is_kubetail_banner(text: &str) -> bool {
    text.starts_with("Will tail ") && text.trim_end().ends_with(" logs...")
}

/// Splits a line into its container and its message.
pub(crate) fn split<'a>(text: &'a str, known: &Known) -> Option<TailedLine<'a>> {
    let text = text.trim_start();
    let (container, message, is_certain) = match text.as_bytes().first()? {
        b'{' => return of_json(text),
        b'[' => {
            let (inside, message) = text.get(1..)?.split_once(']')?;
            let (pod, name) = inside.split_once(' ').map_or((inside, None), |(pod, name)| (pod, Some(name)));
            // Applications put the names of threads there: `[worker-1]`.
            let is_pod = known.rank(pod) > 0 && (known.has_command || known.rank(pod) > 2 || has_random_end(pod));
            (Container::new(None, is_pod.then_some(pod)?, name)?, message.strip_prefix(' ').unwrap_or(message), false)
        }
        b'a'..=b'z' | b'0'..=b'9' => {
            let (first, rest) = word(text);
            match first.strip_suffix("]:") {
                Some(kail) => {
                    let (namespace, rest_of_name) = kail.split_once('/')?;
                    let (pod, name) = rest_of_name.split_once('[')?;
                    (Container::new(Some(namespace), pod, Some(name))?, rest, true)
                }
                None => of_stern(first, rest, known).map(|(container, message)| (container, message, false))?,
            }
        }
        _ => return None,
    };
    Some(TailedLine { container, message: message.into(), is_certain })
}

fn word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

fn of_stern<'a>(first: &str, rest: &'a str, known: &Known) -> Option<(Container, &'a str)> {
    let (second, rest) = word(rest);
    // A namespace may end in a number too, but a container is seldom named like a pod.
    let (container, message) = match (known.rank(first), known.rank(second)) {
        (0, 0) => return None,
        (own, next) if next > own || next == 2 && own == 2 => {
            let (name, message) = word(rest);
            (Container::new(Some(first), second, Some(name))?, message)
        }
        _ => (Container::new(None, first, Some(second))?, rest),
    };
    // `--timestamps=short`
    let has_short_time = matches_pattern(message, "99-99 99:99:99 ");
    Some((container, if has_short_time { message.get(15..)? } else { message }))
}

fn of_json(text: &str) -> Option<TailedLine<'_>> {
    let (mut namespace, mut pod, mut name, mut message) = (None, None, None, None);
    for (key, value) in Pairs::new(text) {
        match key {
            "namespace" => namespace = Some(value).filter(|it| !it.is_empty()),
            "podName" | "pod" => pod = Some(value),
            "containerName" | "container" => name = Some(value),
            "message" => message = Some(value),
            "nodeName" | "labels" | "annotations" | "timestamp" => {}
            // A program's own log line, which may mention another pod.
            _ => return None,
        }
    }
    let (container, raw) = (Container::new(namespace, pod?, Some(name?))?, message?);
    // A message that `extjson` left as an object is not a valid string.
    let unescaped = raw.contains('\\').then(|| serde_json::from_str::<String>(&format!("\"{raw}\"")).ok()).flatten();
    Some(TailedLine { container, message: unescaped.map_or(Cow::Borrowed(raw), Cow::Owned), is_certain: true })
}
