//! The syntax of a cron schedule. Source: robfig/cron v3, `ParseStandard`, which the API server calls.

const MACROS: [&str; 7] = ["@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly"];

/// The lowest and the highest value of each field, and the names of its values.
const FIELDS: [(usize, usize, &str); 5] = [
    (0, 59, ""),
    (0, 23, ""),
    (1, 31, ""),
    (1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    (0, 6, "sun mon tue wed thu fri sat"),
];

pub(super) fn is_valid(schedule: &str) -> bool {
    if schedule.starts_with('@') {
        return MACROS.contains(&schedule) || schedule.starts_with("@every ");
    }
    let fields: Vec<&str> = schedule.split_whitespace().collect();
    fields.len() == FIELDS.len()
        && fields.iter().zip(FIELDS).all(|(field, limits)| field.split(',').all(|it| it.is_empty() || is_range(it, limits)))
}

/// `*`, `5`, `mon-fri` or `0-30/10`.
fn is_range(text: &str, (min, max, names): (usize, usize, &str)) -> bool {
    let value = |text: &str| {
        let named = names.split_whitespace().position(|it| it.eq_ignore_ascii_case(text)).map(|at| at + min);
        named.or_else(|| text.parse::<usize>().ok()).filter(|it| (min..=max).contains(it))
    };
    let (range, step) = text.split_once('/').unwrap_or((text, "1"));
    let (from, to) = range.split_once('-').unwrap_or((range, range));
    step.parse::<usize>().is_ok_and(|it| it > 0)
        && (matches!(from, "*" | "?") || value(from).zip(value(to)).is_some_and(|(from, to)| from <= to))
}
