//! Whether a command may be suggested at all.

use porthole_base::strings::MASK;
use porthole_model::object_ref::{CONTAINER_NAME, NAME, NODE, POD};

use crate::command::call::{Role, Word};
use crate::command::{Call, Command, Program, command};

/// Output formats of kubectl that show no field values.
const TABLES: [&str; 2] = ["wide", "name"];
/// Verbs of kubectl whose arguments begin with a kind or a name.
const ABOUT_OBJECTS: [&str; 6] = ["get", "describe", "logs", "exec", "delete", "edit"];

/// Prints the keys of a Secret. It has no double quotes, which Windows PowerShell would remove.
const ONLY_KEYS: &str = "go-template={{range $key, $_ := .data}}{{println $key}}{{end}}";

impl Command {
    /// Lists the keys of a Secret instead of describing it, because `describe` prints the token of a service account.
    /// Source: kubectl, `describeSecret`.
    pub(super) fn without_secret_values(mut self) -> Self {
        let [call] = self.calls.as_mut_slice() else { return self };
        let Some(verb) = call.texts().position(|word| word == "describe") else { return self };
        if !call.reads_secret() {
            return self;
        }
        call.replace_word(verb, command!("get"));
        command!("{get} -o {format}", get = self, format = ONLY_KEYS)
    }

    /// Whether all its values are valid for their places, it prints no Secret's values, and it grants nothing to a `default` account.
    pub(crate) fn is_safe_to_suggest(&self) -> bool {
        // The certificate in a Secret is public, and `openssl x509` prints nothing else.
        let shows_certificate = self.calls.last().is_some_and(|call| call.arguments().starts_with(&["openssl", "x509"]));
        self.calls.iter().all(|call| !call.has_invalid_value() && !call.grants_to_default() && (shows_certificate || !call.reads_secret()))
    }

    /// Whether it has a placeholder where kubectl expects a name. No object can have a name in capitals.
    pub(crate) fn lacks_name(&self) -> bool {
        let calls = self.calls.iter().filter(|call| call.program() == Program::Kubectl);
        let mut words = calls.flat_map(|call| call.texts().take_while(|word| *word != "--"));
        words.any(|word| word.rsplit(['/', '=']).next().is_some_and(|name| [POD, NODE, NAME, CONTAINER_NAME].contains(&name)))
    }

    /// The program and its verb, to name a command that must not be shown whole: `kubectl describe …`.
    pub(crate) fn outline(&self) -> String {
        let words = self.first().map_or_default(|call| call.words.as_slice());
        let is_literal = |word: &&Word| word.spelling.bytes().all(|it| it.is_ascii_alphanumeric());
        words.iter().take(2).take_while(is_literal).map(|word| word.spelling.as_str()).chain(["…"]).collect::<Vec<_>>().join(" ")
    }
}

impl Call {
    fn has_invalid_value(&self) -> bool {
        let is_kubectl = self.program() == Program::Kubectl;
        // After `--`, kubectl passes its arguments to another program, which has options of its own.
        let mut may_be_options = self.words.iter().take_while(|word| is_kubectl || word.text != "--");
        self.texts().any(|text| text.contains(MASK))
            || may_be_options.any(|word| word.spelling.starts_with("'-"))
            || is_kubectl && self.names().any(|word| word.spelling.starts_with('\''))
    }

    /// The kinds, names, namespaces and containers in a call of kubectl. No valid one needs quotes.
    fn names(&self) -> impl Iterator<Item = &Word> {
        let is_about_objects = self.verb().is_some_and(|verb| ABOUT_OBJECTS.contains(&verb));
        let pairs =
            self.words.iter().zip(self.words.iter().skip(1)).take_while(|(_, word)| word.text != "--" && word.role == Role::Argument);
        let is_name = move |before: &str| matches!(before, "-n" | "-c") || is_about_objects && !before.starts_with('-');
        pairs.filter(move |(before, _)| is_name(&before.text)).map(|(_, word)| word)
    }

    fn reads_secret(&self) -> bool {
        let (Program::Kubectl, Some(verb @ ("get" | "describe"))) = (self.program(), self.verb()) else { return false };
        let after_verb = || self.texts().skip_while(|word| *word != verb);
        let kinds = after_verb().zip(after_verb().skip(1)).find(|(before, word)| *before != "-n" && !word.starts_with('-'));
        let kinds = kinds.into_iter().flat_map(|(_, word)| word.split(','));
        let mut kinds = kinds.map(|it| it.split(['/', '.']).next().unwrap_or(it).to_ascii_lowercase());
        let is_about_metadata = |format: &str| format.contains('=') && !format.replace(".metadata", "").contains(".data");
        let shows_values = |format: &str| {
            format != ONLY_KEYS && !TABLES.contains(&format) && (!is_about_metadata(format) || format.contains("annotations"))
        };
        kinds.any(|kind| kind == "secret" || kind == "secrets") && (verb == "describe" || self.value_of("-o").is_some_and(shows_values))
    }

    fn grants_to_default(&self) -> bool {
        self.texts().any(|word| word.starts_with("--serviceaccount=") && word.ends_with(":default"))
    }
}

#[cfg(test)]
mod tests {
    use crate::command::{Command, command};

    #[test]
    fn a_value_must_be_valid_for_its_place() {
        for value in ["--server=https://a.example", "-A", "<redacted>", "two words", "$(id)"] {
            for built in [command!("kubectl describe pod {value}", value), command!("kubectl logs -n {value} web", value)] {
                assert!(!built.is_safe_to_suggest(), "{built}");
            }
        }
        assert!(!command!("nslookup {host}", host = "-debug").is_safe_to_suggest());
        assert!(command!("grep -r -- {flag} /etc", flag = "--network-plugin").is_safe_to_suggest());
        assert!(command!("kubectl auth can-i --list --as={user}", user = "Anna Smith").is_safe_to_suggest());
    }

    #[test]
    fn secrets_stay_hidden_and_default_accounts_get_nothing() {
        for (line, expected) in [
            ("kubectl get secret db -n shop -o yaml", false),
            ("kubectl -n shop get configmaps,Secrets -o json", false),
            ("kubectl get secret/db -o jsonpath='{.data.password}' | base64 -d", false),
            ("kubectl get secret db -o jsonpath='{.metadata.annotations}'", false),
            ("kubectl create rolebinding a --role=a --serviceaccount=shop:default", false),
            ("kubectl get secret db -o jsonpath='{.metadata.finalizers}'", true),
            ("kubectl get secret tls -o jsonpath='{.data.tls\\.crt}' | base64 -d | openssl x509 -noout -dates", true),
            ("kubectl get secrets -A -o wide", true),
            ("kubectl get pod secrets -o yaml", true),
            ("kubectl create rolebinding a --role=a --serviceaccount=default:web", true),
        ] {
            assert_eq!(Command::parse(line).is_safe_to_suggest(), expected, "{line}");
        }
    }
}
