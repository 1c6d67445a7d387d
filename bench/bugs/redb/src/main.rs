//! An adapter for registers in redb.
use redb::{Database, ReadableTable, TableDefinition};
use serde_json::{json, Value};
use std::error::Error;

const REGISTERS: TableDefinition<&str, String> = TableDefinition::new("registers");

fn perform(db: &Database, request: &Value) -> Result<Value, Box<dyn Error>> {
    let key = request["key"].to_string();
    let transaction = db.begin_write()?;
    let mut table = transaction.open_table(REGISTERS)?;
    if request["f"] == "read" {
        return Ok(table.get(&*key)?.map_or(Ok(Value::Null), |text| text.value().parse())?);
    }
    table.insert(&*key, request["value"].to_string())?;
    drop(table);
    transaction.commit()?;
    Ok(Value::Null)
}

/// After an I/O error, redb must be opened again, so the program exits.
fn main() -> Result<(), Box<dyn Error>> {
    let db = Database::create("store.redb")?;
    println!("{}", json!({"type": "ready"}));
    for line in std::io::stdin().lines() {
        println!("{}", json!({"type": "ok", "value": perform(&db, &line?.parse()?)?}));
    }
    Ok(())
}
