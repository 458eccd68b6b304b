//! Finds the ids in a name: UUIDs, hashes, long numbers and addresses.

/// Shorter runs of digits are ordinals, versions or years.
const MIN_ID_LEN: usize = 6;

/// The name with `*` for each id; `None` if it has none. Its first word is never one.
pub fn without_ids(name: &str) -> Option<String> {
    let words: Vec<&str> = name.split('-').collect();
    let (first, rest) = words.split_first()?;
    let mut kept = vec![*first];
    for run in rest.chunk_by(|one, next| is_random(one) && is_random(next)) {
        // Words such as `db` and `cafe` are hexadecimal too.
        let start = run.iter().position(|word| is_random(word) && (word.len() >= 8 || has_digit(word))).unwrap_or(run.len());
        let (words, id) = run.split_at(start);
        kept.extend(words);
        if id.iter().map(|word| word.len()).sum::<usize>() >= MIN_ID_LEN {
            kept.push("*");
        } else {
            kept.extend(id);
        }
    }
    kept.contains(&"*").then(|| kept.join("-"))
}

fn has_digit(word: &str) -> bool {
    word.bytes().any(|byte| byte.is_ascii_digit())
}

/// Hexadecimal, or letters and digits in turn.
fn is_random(word: &str) -> bool {
    let runs = word.as_bytes().chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit()).count();
    word.bytes().all(|byte| byte.is_ascii_hexdigit()) || word.len() >= MIN_ID_LEN && runs > 3
}

#[cfg(test)]
mod tests {
    #[test]
    fn ids_become_stars_and_words_stay() {
        for (name, expected) in [
            ("render-frame-0114183d-260f-486e-ca88-7715bd1bd6d2", Some("render-frame-*")),
            ("export-db-1718000000", Some("export-db-*")),
            ("task-x7k2m9q4-worker", Some("task-*-worker")),
            ("probe-ip-10-20-1-14", Some("probe-ip-*")),
            ("cafe-01", None),
            ("report-2024", None),
            ("upgrade-postgres13", None),
            ("s3-sync-v2", None),
        ] {
            assert_eq!(super::without_ids(name).as_deref(), expected, "{name}");
        }
    }
}
