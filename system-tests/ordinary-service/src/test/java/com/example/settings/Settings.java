package com.example.settings;

import org.springframework.data.repository.CrudRepository;

interface Settings extends CrudRepository<Setting, String> {

}
