//! Whether one name was evidently meant for another.

/// Words that name a kind of object, and so do not distinguish two names.
const KIND_WORDS: [&str; 20] = [
    "svc",
    "service",
    "deploy",
    "deployment",
    "pod",
    "app",
    "cm",
    "config",
    "configmap",
    "conf",
    "secret",
    "secrets",
    "sa",
    "account",
    "pvc",
    "claim",
    "gw",
    "gateway",
    "ingress",
    "my",
];
/// Longer texts are not names, and comparing them would take quadratic time.
const MAX_CHARS: usize = 253;

/// Number of characters to insert, delete, replace or swap to turn one text into the other.
pub fn edit_distance(one: &str, other: &str) -> usize {
    if one.len().max(other.len()) > MAX_CHARS { usize::MAX } else { strsim::osa_distance(one, other) }
}

/// Whether two names differ only by a typo, by case and punctuation, or by words such as `svc` and `service`.
/// Names that differ in a number, such as `db-1` and `db-2`, are those of siblings.
pub fn is_similar(one: &str, other: &str) -> bool {
    let (a, b) = (stem(one), stem(other));
    let allowed = match a.len().min(b.len()) {
        0..=3 => 0,
        4..=6 => 1,
        _ => 2,
    };
    // `service-controller` and `deployment-controller` have the same stem, but each is about its own kind.
    let first_word = |name: &str| name.split_once('-').map(|(word, _)| word.to_owned()).filter(|it| KIND_WORDS.contains(&it.as_str()));
    let is_of_other_kind = first_word(one).zip(first_word(other)).is_some_and(|(a, b)| a.get(..1) != b.get(..1));
    !is_of_other_kind
        && digits(one) == digits(other)
        && (edit_distance(&a, &b) <= allowed || one.len() > 4 && edit_distance(one, other) <= 1)
}

/// Whether two names share words and differ in another by more than a typo, as `db-rw` and `db-ro` do. Each then means an object of its own.
pub fn is_sibling(one: &str, other: &str) -> bool {
    // The typo may be in a word such as `config`, so the names are compared with and without those.
    differs_by_word(&words(one), &words(other)) && differs_by_word(&all_words(one), &all_words(other))
}

fn differs_by_word(one: &[String], other: &[String]) -> bool {
    let rest = |own: &[String], shared: &[String]| -> String { own.iter().filter(|word| !shared.contains(word)).cloned().collect() };
    one.iter().any(|word| other.contains(word)) && !is_typo(&rest(one, other), &rest(other, one))
}

/// In a short word, another letter gives another word. Only a missing letter or two swapped ones are a typo there.
fn is_typo(one: &str, other: &str) -> bool {
    let shorter = one.len().min(other.len());
    let is_replaced = one.len() == other.len() && !one.chars().all(|letter| other.contains(letter));
    digits(one) == digits(other)
        && match edit_distance(one, other) {
            0 => true,
            1 => shorter >= if is_replaced { 4 } else { 2 },
            2 => shorter >= 7 && !is_replaced,
            _ => false,
        }
}

fn digits(name: &str) -> String {
    name.chars().filter(char::is_ascii_digit).collect()
}

/// The nearest of the names for which `name` may be a typo.
pub fn closest<'a>(name: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    names.into_iter().filter(|it| is_similar(name, it) && !is_sibling(name, it)).min_by_key(|it| edit_distance(name, it))
}

/// The words of a name in lower case, without those for kinds unless it has no others.
pub fn words(name: &str) -> Vec<String> {
    let all = all_words(name);
    let own: Vec<String> = all.iter().filter(|it| !KIND_WORDS.contains(&it.as_str())).cloned().collect();
    if own.is_empty() { all } else { own }
}

fn all_words(name: &str) -> Vec<String> {
    name.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty()).map(str::to_lowercase).collect()
}

fn stem(name: &str) -> String {
    words(name).concat()
}

#[cfg(test)]
mod tests {
    use super::{is_sibling, is_similar};

    #[test]
    fn another_word_makes_a_sibling_and_a_typo_does_not() {
        for (one, other, expected) in [
            ("hold-data-a", "hold-data-b", true),
            ("fares-config-uk", "fares-config-us", true),
            ("DB_HOST_RW", "DB_HOST_RO", true),
            ("berth-db", "berth-db-ro", true),
            ("api-internal", "api-external", true),
            ("berth-bd", "berth-db", false),
            ("fares-confg", "fares-config", false),
            ("redis-mastor", "redis-master", false),
            ("cart-svc", "cart", false),
            ("crat", "cart", false),
        ] {
            assert_eq!(is_sibling(one, other), expected, "{one} {other}");
        }
    }

    #[test]
    fn typos_are_similar_and_siblings_are_not() {
        for (one, other, expected) in [
            ("catalog", "catalogue", true),
            ("billing-svc", "billing-service", true),
            ("api", "api-svc", true),
            ("db_user", "DB_USER", true),
            ("front-end", "frontend", true),
            ("frontend", "backend", false),
            ("db-1", "db-2", false),
            ("service-controller", "deployment-controller", false),
            ("api", "app", false),
            ("redis-leader", "redis-follower", false),
        ] {
            assert_eq!(is_similar(one, other), expected, "{one} {other}");
        }
    }
}
