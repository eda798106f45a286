const { createInterface } = require('node:readline');
const mongoose = require('mongoose');

const Order = mongoose.model('Order', new mongoose.Schema({ name: { type: String, unique: true } }));

async function main() {
  await mongoose.connect(process.env.URI);
  await Order.init();
  for await (const name of createInterface(process.stdin))
    try {
      await mongoose.connection.transaction((session) =>
        Order.updateOne({ name }, { name }, { upsert: true, session }),
      );
      console.log('records:', ...(await Order.distinct('name')));
    } catch (error) {
      console.log(`error: ${error}`);
    }
}

void main();
