//! Distinguishes generated keys and tokens from words, names and paths.

/// The shortest run of letters and digits in a generated value. The hash in a pod name has ten characters.
const MIN_RUN: usize = 12;
/// The minimum for a lowercase value with hyphens, which is usually the name of an object.
const MIN_RUN_IN_NAME: usize = 24;

/// Whether a value looks generated: a UUID, or a long run of hex, base62 or base64.
pub(super) fn is_random(value: &str) -> bool {
    if value.len() < MIN_RUN
        || !value.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'+' | b'/' | b'=' | b'.' | b'%' | b'~'))
    {
        return false;
    }
    let lowercase = !value.bytes().any(|it| it.is_ascii_uppercase());
    if lowercase && value.contains(['/', '.']) {
        return false;
    }
    let min_run = if lowercase && value.contains('-') { MIN_RUN_IN_NAME } else { MIN_RUN };
    is_uuid(value)
        || is_base64(value)
        || value.split(|c: char| !c.is_ascii_alphanumeric()).any(|run| run.len() >= min_run && is_shuffled(run))
}

/// Whether a value has both uppercase and lowercase letters, unlike digests, ids and the names of objects.
pub(super) fn is_mixed_case(value: &str) -> bool {
    value.bytes().any(|it| it.is_ascii_uppercase()) && value.bytes().any(|it| it.is_ascii_lowercase())
}

/// Whether a value is base64, whose punctuation can cut every run short. Names have fewer capitals.
fn is_base64(value: &str) -> bool {
    let capitals = value.bytes().filter(u8::is_ascii_uppercase).count();
    value.len() >= 20 && capitals * 5 >= value.len() && is_mixed_case(value) && !value.contains('.') && is_shuffled(value)
}

pub fn is_uuid(value: &str) -> bool {
    value.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && value.bytes().all(|it| it == b'-' || it.is_ascii_hexdigit())
}

/// Whether digits, uppercase and lowercase letters alternate more often than in CamelCase. Random text changes at about two in five
/// characters; the step from a capital to the rest of its word does not count.
fn is_shuffled(run: &str) -> bool {
    let changes = |(a, b): &(u8, u8)| a.is_ascii_digit() != b.is_ascii_digit() || a.is_ascii_lowercase() && b.is_ascii_uppercase();
    let count = run.bytes().zip(run.bytes().skip(1)).filter(changes).count();
    let has_digit = run.bytes().any(|it| it.is_ascii_digit());
    count * if has_digit && run.len() >= 20 { 6 } else { 4 } >= run.len() && !is_camel_case(run)
}

/// Whether most of a run is capitalised words, such as `TyphaK8sServiceName`.
fn is_camel_case(run: &str) -> bool {
    let tails = run.split(|c: char| c.is_ascii_uppercase()).skip(1).map(|it| it.bytes().take_while(u8::is_ascii_lowercase).count());
    tails.filter(|length| *length >= 3).map(|length| length + 1).sum::<usize>() * 4 >= run.len() * 3
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_values_are_random() {
        for value in
            ["9f86d081884c7d659a2feaa0c55ad015", "q7ZkP2mWx9Lr", "c2VjcmV0+a2V5/dmFsdWU9Zq==", "3f2c7a10-5b1e-4c8d-9a47-0e6d2b9c1f35"]
        {
            assert!(is_random(value), "{value}");
        }
    }

    #[test]
    fn names_are_not_random() {
        for value in [
            "CrashLoopBackOff",
            "TyphaK8sServiceName",
            "Pod/web-7d4b9c6f5d-x2x4z",
            "CreateContainerConfigError",
            "web-7d4b9c6f5d-x2x4z",
            "pvc-3f2c7a10-5b1e-4c8d-9a47-0e6d2b9c1f35",
            "shop/web.17d3e0f9c1b2a3d4",
            "node.kubernetes.io/not-ready",
            "AWS_SECRET_ACCESS_KEY",
            "1700000000000000",
        ] {
            assert!(!is_random(value), "{value}");
        }
    }
}
