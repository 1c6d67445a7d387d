//! An adapter for list-append transactions on fjall.
use fjall::{Database, Keyspace, KeyspaceCreateOptions, PersistMode};
use serde_json::{json, Value};
use std::collections::BTreeMap;
use std::error::Error;

fn transact(db: &Database, lists: &Keyspace, mut steps: Value) -> Result<Value, Box<dyn Error>> {
    let mut written: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for step in steps.as_array_mut().ok_or("no steps")? {
        let key = step[1].to_string();
        let mut list = match written.get(&key) {
            Some(list) => list.clone(),
            None => lists
                .get(&key)?
                .map_or(vec![], |text| serde_json::from_slice(&text).unwrap_or(vec![json!("damaged")])),
        };
        if step[0] == "r" {
            step[2] = list.into();
        } else {
            list.push(step[2].clone());
            written.insert(key, list);
        }
    }
    let mut batch = db.batch().durability(Some(PersistMode::SyncAll));
    for (key, list) in written {
        batch.insert(lists, key, Value::from(list).to_string());
    }
    batch.commit()?;
    Ok(steps)
}

/// After an I/O error, fjall must be opened again, so the program exits.
fn main() -> Result<(), Box<dyn Error>> {
    let db = Database::builder("db").open()?;
    let lists = db.keyspace("lists", || KeyspaceCreateOptions::default().max_memtable_size(256 << 10))?;
    println!("{}", json!({"type": "ready"}));
    for line in std::io::stdin().lines() {
        if std::fs::remove_file("/dev/shm/maintain").is_ok() {
            lists.major_compact()?;
        }
        let mut request: Value = line?.parse()?;
        println!("{}", json!({"type": "ok", "value": transact(&db, &lists, request["value"].take())?}));
    }
    Ok(())
}
