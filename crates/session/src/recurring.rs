//! The values that the input has under a secret's name. They are masked wherever they recur, such as in an error that repeats a password.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use porthole_base::order::SharedSort;
use porthole_model::cluster::Cluster;
use porthole_redact::hit::{Found, Secret};
use porthole_redact::literals::Literals;
use porthole_redact::{MASK, is_named_secret, is_secret_variable};

use crate::Session;
use crate::report::SourceReport;

/// The smallest files are scanned before the diagnosis, up to this total. Of the others, the variables and options of containers count.
const MAX_SCANNED_BYTES: u64 = 2_000_000;
/// How far before its value a key may begin.
const MAX_KEY_LEN: usize = 100;
const SWITCHES: [&str; 8] = ["true", "false", "enabled", "disabled", "required", "optional", "auto", "default"];

impl Session {
    pub(super) fn recurring_secrets(&self, of_variables: Vec<String>, clusters: &[Cluster]) -> Literals {
        let mut values = BTreeSet::from_iter(of_variables);
        let mut sources: Vec<_> = self.sources.iter().collect();
        sources.order_by_key(|source| source.bytes);
        let mut scanned = 0;
        for source in sources {
            scanned += source.bytes;
            if let Some(text) = source.text.as_deref().filter(|_| scanned <= MAX_SCANNED_BYTES) {
                values.extend(self.secrets(source).iter().filter_map(|found| named_value(text, found)));
            }
        }
        // Masking the word "password" in every error would give away that it is the password.
        values.retain(|value| {
            !value.contains(MASK)
                && !SWITCHES.contains(&&*value.to_lowercase())
                && !["password", "secret", "token"].contains(&&*value.to_lowercase())
        });
        let mut names = clusters.iter().flat_map(Cluster::states).flat_map(Cluster::names);
        while !values.is_empty()
            && let Some(name) = names.next()
        {
            let beginnings = name.match_indices('-').filter_map(|(at, _)| name.get(..at));
            for part in name.split(['/', ':']).chain(name.split(['-', '/', ':'])).chain(beginnings) {
                values.remove(part);
            }
        }
        let mut literals = Literals::default();
        for value in &values {
            literals.insert(value, MASK);
        }
        literals
    }

    /// Masks the input's secrets in a text that is not part of the input.
    #[doc(hidden)]
    pub fn mask_known_secrets(&self, text: &str) -> String {
        self.recurring.apply(self.inherited_secrets.apply(text.into())).into_owned()
    }

    pub(super) fn mask_recurring(&self, clusters: &mut [Cluster], sources: &mut [SourceReport]) {
        if self.recurring.is_empty() {
            return;
        }
        for cluster in clusters {
            cluster.rewrite(&|_, text| self.recurring.apply(text.into()));
        }
        for block in sources.iter_mut().flat_map(|source| &mut source.blocks) {
            for command in block.command.iter_mut().chain(&mut block.whole) {
                *command = self.recurring.apply(command.as_str().into()).into_owned();
            }
        }
    }
}

/// The value of a password or a token. That in the data of a Secret is decoded.
fn named_value(text: &str, found: &Found) -> Option<String> {
    let from = found.from as usize;
    let value = text.get(from..found.to as usize)?;
    let before = text.get(text.floor_char_boundary(from.saturating_sub(MAX_KEY_LEN))..from)?.rsplit('\n').next()?;
    let key = before.trim_matches([' ', '-', '"', '\'', ':']);
    let value = match found.kind {
        // In a sentence, an ordinary word after `token:` is more likely a reason.
        Secret::Password | Secret::Token if value.chars().all(char::is_alphabetic) && key.contains(' ') && before.ends_with(' ') => {
            return None;
        }
        Secret::Password | Secret::Token => value.to_owned(),
        Secret::SecretData | Secret::Data | Secret::ConfigData if is_secret_variable(key) => {
            STANDARD.decode(value).ok().and_then(|bytes| String::from_utf8(bytes).ok()).as_deref().unwrap_or(value).trim().to_owned()
        }
        _ => return None,
    };
    is_named_secret("password", &value).then_some(value)
}
