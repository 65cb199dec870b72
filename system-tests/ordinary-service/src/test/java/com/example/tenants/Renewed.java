package com.example.tenants;

record Renewed(String tenant) {
}
