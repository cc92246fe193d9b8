//! The manual names the correction of every write, or says why it needs none.

use std::collections::BTreeSet;

pub(super) const PAGE: &str = include_str!("../../../docs/reference/corrections.md");

/// The texts in backticks that look like the name of a method.
fn list_methods(cell: &str) -> impl Iterator<Item = &str> {
    cell.split('`').skip(1).step_by(2).filter(|name| {
        name.starts_with(char::is_uppercase)
            && name.contains(char::is_lowercase)
            && name.chars().all(char::is_alphanumeric)
    })
}

#[test]
fn every_write_has_a_correction_or_a_stated_reason() {
    let methods: Vec<_> = tongguan_api::descriptors()
        .services()
        .filter(|service| service.package_name().starts_with("tongguan."))
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .collect();
    let writes: BTreeSet<&str> = methods
        .iter()
        .filter(|method| tongguan_rpc::has_side_effects(method))
        .map(prost_reflect::MethodDescriptor::name)
        .collect();

    let mut listed = BTreeSet::new();
    for row in PAGE.lines().filter(|line| line.starts_with('|')) {
        let cells: Vec<&str> = row.trim_matches('|').split('|').map(str::trim).collect();
        assert!(cells.iter().all(|cell| !cell.is_empty()), "{row}");
        listed.extend(list_methods(cells[1]));
        for named in list_methods(row) {
            assert!(
                methods.iter().any(|method| method.name() == named),
                "{named}"
            );
        }
    }

    let differences: Vec<_> = writes.symmetric_difference(&listed).collect();
    assert!(
        differences.is_empty(),
        "corrections.md must say how {differences:?} is corrected, or why it need not be"
    );
}
