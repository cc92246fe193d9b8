//! Registers one or thousands of vehicles with the same multi-row statements.

use std::collections::btree_map::Entry as MapEntry;
use std::collections::{BTreeMap, HashMap, HashSet};

use tongguan_storage::{
    self as storage, Column, IdempotentRequest, PushRows as _, Tx, Vault, build_query, chunks,
    chunks_for_bulk_insert, execute, on, outbox,
};
use tongguan_vocabulary::{Ids, Vin, day_in_china};

use super::conflict_flags::CrossTenantIdentifierHashes;
use super::identifier_hashes::tenant_scoped_identifier_hash;
use super::registration::{
    NewVehicleRow, Registration, RegistrationDedupKey, RegistrationResult, RowOutcome,
    StoredRegistrationResponse,
};
use super::{
    ChangeContext, STREAM, VehicleSnapshot, duplicate_identifiers, export_bans, owners,
    party_column_values, state_column_value, versions,
};
use crate::domain::{Vehicle, VehicleChange, VehicleDetails};
use crate::error::Error;

/// A row of one of the commands.
#[derive(Clone, Copy)]
struct RegistrationRowIndex {
    command: usize,
    row: usize,
}

/// State of a run that stores all queued registrations together.
struct RegistrationBatch<'a> {
    commands: &'a [&'a Registration],
    outcomes: Vec<Vec<RowOutcome>>,
    /// The result of each command that is replayed or refused, and stores nothing.
    early_results: Vec<Option<Result<RegistrationResult, Error>>>,
    /// Position of each command's import before the command; 0 without an import.
    import_starts: Vec<u64>,
    /// Position of each import after the commands so far, by tenant and id.
    import_positions: BTreeMap<(&'a str, &'a str), u64>,
    ids: &'a Ids,
    /// Version of the vehicle that each single registration returns.
    versions: Vec<i64>,
}

/// Stores the vehicles of several registration requests together, with their events, alarms, bans and owners. Returns the
/// result of each request.
pub(super) async fn store_registrations(
    vault: &Vault,
    ids: &Ids,
    tx: &mut Tx,
    commands: &[&Registration],
) -> Result<Vec<Result<RegistrationResult, Error>>, Error> {
    let mut run = RegistrationBatch {
        commands,
        outcomes: commands
            .iter()
            .map(|command| vec![RowOutcome::Stored; command.rows.len()])
            .collect(),
        early_results: commands.iter().map(|_| None).collect(),
        import_starts: vec![0; commands.len()],
        import_positions: BTreeMap::new(),
        ids,
        versions: vec![1; commands.len()],
    };

    let mut new_rows = run.select_rows_to_insert(tx).await?;
    // Sorted by key, rows that are neighbours in the index are written together, and two writers cannot deadlock.
    new_rows.sort_unstable_by_key(|index| run.primary_key_at(*index));
    run.insert_new_vehicles(tx, new_rows).await?;

    run.append_events(tx).await?;
    run.raise_duplicate_component_alarms(tx).await?;
    run.insert_export_bans(tx).await?;
    run.store_owners(vault, tx).await?;

    run.save_and_collect_results(tx).await
}

/// Claims the idempotency key of a new request and returns `None`. For a repeated request, returns the earlier result, or
/// an error if its content differs.
async fn claim_key_or_replay_result(
    tx: &mut Tx,
    idempotency: &IdempotentRequest,
    row_count: usize,
) -> Result<Option<Result<RegistrationResult, Error>>, Error> {
    let all_stored = || vec![RowOutcome::Stored; row_count];
    match idempotency
        .claim(tx, &StoredRegistrationResponse::Outcomes(all_stored()))
        .await
    {
        Ok(None) => Ok(None),
        Ok(Some(stored_response)) => {
            let (outcomes, version) = match stored_response {
                StoredRegistrationResponse::Outcomes(outcomes) => (outcomes, 1),
                StoredRegistrationResponse::Version(version) => (all_stored(), version),
                StoredRegistrationResponse::Whole(_) => (all_stored(), 1),
            };
            Ok(Some(Ok(RegistrationResult {
                outcomes,
                replayed: true,
                next_row: 0,
                version,
            })))
        }
        Err(error @ storage::Error::KeyReused) => Ok(Some(Err(error.into()))),
        Err(error) => Err(error.into()),
    }
}

impl<'a> RegistrationBatch<'a> {
    fn row_at(&self, index: RegistrationRowIndex) -> &'a NewVehicleRow {
        &self.commands[index.command].rows[index.row]
    }

    fn context_at(&self, index: RegistrationRowIndex) -> &'a ChangeContext {
        &self.commands[index.command].context
    }

    /// The primary key of a row: tenant and VIN.
    fn primary_key_at(&self, index: RegistrationRowIndex) -> (&'a str, Vin) {
        (
            self.context_at(index).tenant.as_str(),
            self.row_at(index).details.vin,
        )
    }

    /// Returns the rows to store: the first row of each VIN, from commands that were not answered before.
    async fn select_rows_to_insert(
        &mut self,
        tx: &mut Tx,
    ) -> Result<Vec<RegistrationRowIndex>, Error> {
        let mut keys: HashSet<(&str, Vin)> = HashSet::new();
        let mut new_rows = Vec::new();

        for (command, registration) in self.commands.iter().enumerate() {
            let row_count = registration.rows.len();
            let early_result = match &registration.key {
                RegistrationDedupKey::One(idempotency)
                | RegistrationDedupKey::Batch(idempotency) => {
                    claim_key_or_replay_result(tx, idempotency, row_count).await?
                }
                RegistrationDedupKey::Import { .. } => {
                    self.advance_import_position(tx, command).await?.map(Err)
                }
            };
            if early_result.is_some() {
                self.early_results[command] = early_result;
                continue;
            }

            for row in 0..row_count {
                let index = RegistrationRowIndex { command, row };
                if keys.insert(self.primary_key_at(index)) {
                    new_rows.push(index);
                } else {
                    self.outcomes[command][row] = RowOutcome::Taken;
                }
            }
        }

        Ok(new_rows)
    }

    /// Moves an import's position, the number of its next expected row, past the rows of the command at `index`. Returns
    /// `Ok(Some(ImportGap))` instead if the command starts beyond that position, so that rows are missing.
    async fn advance_import_position(
        &mut self,
        tx: &mut Tx,
        index: usize,
    ) -> Result<Option<Error>, Error> {
        // The update locks the row, so that two streams of one import run one after the other.
        const READ: &str = "\
            insert into imports (tenant_id, id, next_row) \
            values ($1, $2, 0) \
            on conflict (tenant_id, id) do update set next_row = imports.next_row \
            returning next_row";

        let command = self.commands[index];
        let RegistrationDedupKey::Import { id, first_row, end } = &command.key else {
            return Ok(None);
        };

        let key = (command.context.tenant.as_str(), id.as_str());
        let position = match self.import_positions.entry(key) {
            MapEntry::Occupied(occupied) => occupied.into_mut(),
            MapEntry::Vacant(vacant) => {
                let stored: i64 = on!(&mut *tx, |connection| sqlx::query_scalar(READ)
                    .bind(key.0)
                    .bind(key.1)
                    .fetch_one(&mut **connection)
                    .await)?;
                vacant.insert(stored as u64)
            }
        };

        if *first_row > *position {
            return Ok(Some(Error::ImportGap(*position)));
        }
        self.import_starts[index] = *position;
        *position = (*end).max(*position);
        Ok(None)
    }

    /// Inserts rows. If some VINs already exist, it undoes the insert, checks these rows, and retries with the rest. All rows
    /// share one savepoint, because each savepoint copies every page that changes.
    async fn insert_new_vehicles(
        &mut self,
        tx: &mut Tx,
        mut pending: Vec<RegistrationRowIndex>,
    ) -> Result<(), Error> {
        while !pending.is_empty() {
            storage::set_savepoint(tx).await?;
            if self.insert_rows(tx, &pending).await? == pending.len() as u64 {
                storage::release_savepoint(tx).await?;
                return Ok(());
            }
            storage::roll_back_to_savepoint(tx).await?;
            storage::release_savepoint(tx).await?;

            let existing = self.find_existing_vehicles(tx, &pending).await?;
            if existing.is_empty() {
                return Err(storage::Error::corrupt("vehicles", "neither stored nor found").into());
            }

            for index in &pending {
                if let Some(vehicle) = existing.get(&self.primary_key_at(*index)) {
                    self.outcomes[index.command][index.row] = self
                        .handle_already_registered_vin(tx, *index, vehicle)
                        .await?;
                }
            }
            pending.retain(|index| !existing.contains_key(&self.primary_key_at(*index)));
        }
        Ok(())
    }

    /// The values for inserting these vehicles, column by column, in the order of the statement in [`Self::insert_rows`].
    fn column_values(&self, indices: &[RegistrationRowIndex]) -> Vec<Column<'a>> {
        let contexts = || indices.iter().map(|index| self.context_at(*index));
        let rows = || indices.iter().map(|index| self.row_at(*index));
        let details = || rows().map(|row| &row.details);
        let text = |field: fn(&VehicleDetails) -> &str| Column::text(details().map(field));
        let identifier_keys = |field: fn(&VehicleDetails) -> &str| {
            let identifiers = contexts().zip(details().map(field));
            let identifier_keys = identifiers.map(|(context, identifier)| {
                tenant_scoped_identifier_hash(context.tenant.as_str(), identifier)
            });
            Column::Int(identifier_keys.map(|key| key.map(i64::from)).collect())
        };
        let links = |field: fn(CrossTenantIdentifierHashes) -> Option<i64>| {
            Column::Int(rows().map(|row| field(row.identifier_hashes)).collect())
        };
        let parties = || rows().map(|row| party_column_values(row.party.as_ref()));
        let registration_days = details().map(|details| Some(details.first_registered.to_string()));

        vec![
            Column::text(contexts().map(|context| context.tenant.as_str())),
            text(|details| details.vin.as_str()),
            Column::int(indices.iter().map(|_| 1)),
            Column::text(rows().map(|row| state_column_value(row.state))),
            Column::text(rows().map(|row| row.exporter.as_str())),
            text(|details| details.category.as_str()),
            text(|details| &details.plate),
            Column::MaybeText(registration_days.collect()),
            Column::text(indices.iter().map(|_| "REGISTERED")),
            Column::text(contexts().map(|context| context.actor.as_str())),
            Column::text(contexts().map(|context| context.reason.as_str())),
            Column::text(contexts().map(|context| context.document.as_str())),
            Column::Json(indices.iter().map(|_| "null".into()).collect()),
            Column::Json(rows().map(|row| row.snapshot.text.get().into()).collect()),
            Column::Bytes(rows().map(|row| row.snapshot.packed.as_slice()).collect()),
            Column::at(contexts().map(|context| context.at)),
            text(|details| &details.engine_number),
            text(|details| &details.battery_id),
            identifier_keys(|details| &details.engine_number),
            identifier_keys(|details| &details.battery_id),
            identifier_keys(|details| &details.plate),
            Column::text(parties().map(|[code, _]| code)),
            Column::text(parties().map(|[_, role]| role)),
            links(|links| links.engine),
            links(|links| links.battery),
            links(|links| links.plate),
            links(|links| links.title_number),
            Column::int(indices.iter().map(|_| 1)),
        ]
    }

    async fn insert_rows(
        &self,
        tx: &mut Tx,
        indices: &[RegistrationRowIndex],
    ) -> Result<u64, storage::Error> {
        const INSERT: &str = "\
            insert into vehicles (tenant_id, vin, version, state, exporter, category, plate, first_registered, kind, \
                actor, reason, document, change, snapshot, packed, recorded_at, living_engine, living_battery, \
                engine_key, battery_key, plate_key, party, party_role, engine_link, battery_link, plate_link, title_link, \
                indexed_version) ";

        let mut inserted = 0;
        for indices in chunks_for_bulk_insert(tx, indices) {
            inserted += build_query!(&mut *tx, INSERT, |query| {
                query.push_rows(self.column_values(indices));
                query.push(" on conflict (tenant_id, vin) do nothing");
            })?;
        }
        Ok(inserted)
    }

    /// Reads the existing vehicles that have the VINs of these rows.
    async fn find_existing_vehicles(
        &self,
        tx: &mut Tx,
        indices: &[RegistrationRowIndex],
    ) -> Result<HashMap<(&'a str, Vin), Vehicle>, storage::Error> {
        let mut existing = HashMap::new();
        // The rows are sorted by key, so the rows of a tenant are adjacent.
        let tenant_of = |index: &RegistrationRowIndex| self.context_at(*index).tenant.as_str();
        let rows_by_tenant = indices.chunk_by(|index, next| tenant_of(index) == tenant_of(next));
        for indices in rows_by_tenant.flat_map(chunks) {
            let tenant = self.context_at(indices[0]).tenant.as_str();
            let vins = indices
                .iter()
                .map(|index| self.row_at(*index).details.vin.as_str());
            let rows: Vec<VehicleSnapshot> = build_query!(
                &mut *tx,
                "select snapshot, packed from vehicles where tenant_id = ",
                |query| {
                    query.push_bind(tenant).push(" and vin in (");
                    storage::push_list(&mut query, vins);
                },
                |connection| query.build_query_as().fetch_all(&mut **connection).await
            )?;

            for row in rows {
                let vehicle = row.into_vehicle()?;
                existing.insert((tenant, vehicle.details.vin), vehicle);
            }
        }

        Ok(existing)
    }

    /// Returns the outcome of a row whose VIN already exists: the same row sent again, or a VIN that is taken. If the two cannot
    /// be one car, the existing vehicle records the contradiction.
    async fn handle_already_registered_vin(
        &self,
        tx: &mut Tx,
        index: RegistrationRowIndex,
        existing: &Vehicle,
    ) -> Result<RowOutcome, Error> {
        let context = self.context_at(index);
        let row = self.row_at(index);
        // A resumed import sends rows again that lie before its position. Such a row is the one stored then if its details
        // are equal, or if the vehicle has changed since and can no longer be compared.
        if row.number < self.import_starts[index.command]
            && (existing.version > 1 || existing.details.has_same_values(&row.details))
        {
            return Ok(RowOutcome::Known);
        }

        let identifiers =
            existing.find_contradicting_identifiers(&row.details, day_in_china(context.at));
        let by_stranger = existing.is_foreign_to(context.party.as_ref());
        let is_repeated = by_stranger && existing.provenance.is_contradicted_by_stranger;
        if !identifiers.is_empty() && !is_repeated {
            let contradicted = VehicleChange::Contradict {
                marks: identifiers,
                by_stranger,
            };
            let after =
                versions::store_follow_up_change(tx, context, row.event, existing, &contradicted)
                    .await?;
            duplicate_identifiers::update_duplicate_alarms(self.ids, tx, context, existing, after)
                .await?;
        }
        Ok(RowOutcome::Taken)
    }

    /// Records an alarm on new and existing vehicles that share an engine or battery. The stream is already locked, so this sees
    /// everything that other writers committed, and later writers see these rows.
    async fn raise_duplicate_component_alarms(&mut self, tx: &mut Tx) -> Result<(), Error> {
        let mut by_tenant: BTreeMap<&str, Vec<RegistrationRowIndex>> = BTreeMap::new();
        for index in self.stored_rows() {
            by_tenant
                .entry(self.context_at(index).tenant.as_str())
                .or_default()
                .push(index);
        }

        for indices in by_tenant.into_values() {
            let rows = indices
                .iter()
                .map(|index| (&self.row_at(*index).details, *index));
            for duplicate in duplicate_identifiers::find_duplicate_identifiers(
                tx,
                self.context_at(indices[0]),
                rows,
            )
            .await?
            {
                let context = self.context_at(duplicate.new_rows[0]);
                let new_vins = duplicate
                    .new_rows
                    .iter()
                    .map(|index| self.row_at(*index).details.vin);
                let changed = duplicate
                    .holders
                    .raise_duplicate_alarm(self.ids, tx, context, duplicate.kind, new_vins)
                    .await?;

                for index in duplicate.new_rows {
                    if let Some(vehicle) = changed.get(&self.row_at(index).details.vin) {
                        self.versions[index.command] = vehicle.version;
                    }
                }
            }
        }
        Ok(())
    }

    /// Enters the bans of new vehicles that are already restricted, such as stolen ones.
    async fn insert_export_bans(&self, tx: &mut Tx) -> Result<(), Error> {
        for index in self.stored_rows() {
            let row = self.row_at(index);
            let context = self.context_at(index);
            let vin = row.details.vin;

            let entered =
                export_bans::apply_ban_changes(self.ids, tx, context, vin, row.export_bans.clone())
                    .await?;
            let informed = std::slice::from_ref(&context.tenant);
            export_bans::notify_tenants_with_vin(self.ids, tx, context, vin, &entered, informed)
                .await?;
        }
        Ok(())
    }

    /// The rows stored by this run, in order.
    fn stored_rows(&self) -> impl Iterator<Item = RegistrationRowIndex> {
        self.outcomes
            .iter()
            .enumerate()
            .filter(|(command, _)| self.early_results[*command].is_none())
            .flat_map(|(command, outcomes)| {
                outcomes
                    .iter()
                    .enumerate()
                    .filter(|(_, outcome)| **outcome == RowOutcome::Stored)
                    .map(move |(row, _)| RegistrationRowIndex { command, row })
            })
    }

    async fn append_events(&self, tx: &mut Tx) -> Result<(), storage::Error> {
        let payload = serde_json::json!({ "version": 1 });
        let event = |index: RegistrationRowIndex| outbox::Event {
            id: self.row_at(index).event,
            tenant: self.context_at(index).tenant.clone(),
            stream: STREAM,
            aggregate: self.row_at(index).details.vin.as_str().to_owned(),
            kind: "REGISTERED".to_owned(),
            payload: payload.clone(),
            at: self.context_at(index).at,
        };
        let events: Vec<outbox::Event> = self.stored_rows().map(event).collect();
        outbox::append_all(tx, &events).await
    }

    async fn store_owners(&self, vault: &Vault, tx: &mut Tx) -> Result<(), storage::Error> {
        for index in self.stored_rows() {
            if let Some(record) = &self.row_at(index).owner {
                let vin = self.row_at(index).details.vin;
                owners::insert_owner(vault, tx, self.context_at(index), vin, 1, record).await?;
            }
        }
        Ok(())
    }

    /// Stores the positions of imports and the results for replays, then returns the result of each command.
    async fn save_and_collect_results(
        mut self,
        tx: &mut Tx,
    ) -> Result<Vec<Result<RegistrationResult, Error>>, Error> {
        self.save_import_positions(tx).await?;

        let mut results = Vec::with_capacity(self.commands.len());
        for (index, command) in self.commands.iter().enumerate() {
            if let Some(result) = self.early_results[index].take() {
                results.push(result);
                continue;
            }

            let outcomes = std::mem::take(&mut self.outcomes[index]);
            let version = self.versions[index];
            let all_stored = outcomes
                .iter()
                .all(|outcome| *outcome == RowOutcome::Stored);

            // Claiming the idempotency key already stored the usual response: all rows stored, as version 1. Correct it
            // where the result differs.
            let mut next_row = 0;
            match &command.key {
                RegistrationDedupKey::One(idempotency) if !all_stored => {
                    idempotency.release_key(tx).await?;
                }
                RegistrationDedupKey::Batch(idempotency) if !all_stored => {
                    idempotency
                        .store_response(tx, &StoredRegistrationResponse::Outcomes(outcomes.clone()))
                        .await?;
                }
                // An alarm gave the vehicle a later version, which a replay must return too.
                RegistrationDedupKey::One(idempotency) if version > 1 => {
                    idempotency
                        .store_response(tx, &StoredRegistrationResponse::Version(version))
                        .await?;
                }
                RegistrationDedupKey::One(_) | RegistrationDedupKey::Batch(_) => {}
                RegistrationDedupKey::Import { end, .. } => {
                    next_row = (*end).max(self.import_starts[index]);
                }
            }

            results.push(Ok(RegistrationResult {
                outcomes,
                replayed: false,
                next_row,
                version,
            }));
        }

        Ok(results)
    }

    async fn save_import_positions(&self, tx: &mut Tx) -> Result<(), storage::Error> {
        const SAVE: &str = "\
            update imports \
            set next_row = $3 \
            where tenant_id = $1 and id = $2";

        for ((tenant, id), next_row) in &self.import_positions {
            execute!(&mut *tx, |connection| sqlx::query(SAVE)
                .bind(*tenant)
                .bind(*id)
                .bind(*next_row as i64)
                .execute(&mut **connection))?;
        }
        Ok(())
    }
}
