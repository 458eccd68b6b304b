//! Whether a value under `data` of a Secret is valid, which must be decided before it is masked.

/// What people write in place of a value that they hide, in lowercase.
const HIDDEN: [&str; 10] = ["redacted", "omitted", "hidden", "removed", "censored", "masked", "xxx", "***", "...", "…"];

/// Whether Go's `base64.StdEncoding` decodes a value: it needs the padding and ignores line breaks.
pub(super) fn is_base64(value: &str) -> bool {
    let bytes: Vec<u8> = value.bytes().filter(|it| !matches!(it, b'\r' | b'\n')).collect();
    let digits = bytes.strip_suffix(b"==").or_else(|| bytes.strip_suffix(b"=")).unwrap_or(&bytes);
    bytes.len().is_multiple_of(4) && digits.iter().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'+' | b'/'))
}

/// Whether the user has replaced the value before pasting it.
pub(super) fn is_hidden(value: &str) -> bool {
    let value = value.trim().to_ascii_lowercase();
    let is_repeated = value.chars().all(|it| value.starts_with(it));
    is_repeated || value.starts_with('<') && value.ends_with('>') || HIDDEN.iter().any(|it| value.contains(it))
}

#[cfg(test)]
mod tests {
    use crate::{MASK, NOT_BASE64, mask_of_secret_data};

    #[test]
    fn only_a_value_that_the_api_server_refuses_is_marked() {
        for value in ["", "YQ==", "YWI=", "YWJj\r\nYWJj\n", MASK, "[REDACTED]", "*****", "xxx", "YWJj...", "<your password>"] {
            assert_eq!(mask_of_secret_data(value), MASK, "{value}");
        }
        for value in ["hunter2", "YQ", "YQ=", "Y===", "YQ==YQ==", "YW J", "a-b_", NOT_BASE64] {
            assert_eq!(mask_of_secret_data(value), NOT_BASE64, "{value}");
        }
    }
}
